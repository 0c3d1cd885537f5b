[% include "switches/tls-users" %]
