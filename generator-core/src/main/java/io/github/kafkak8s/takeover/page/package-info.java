/** The page with the steps of a takeover or a move, and the commands on that page. The fixed text is in resources. */
package io.github.kafkak8s.takeover.page;
