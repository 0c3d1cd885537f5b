/** Support for Dekorate. Only this package uses Dekorate, and it is loaded only if Dekorate is on your class path. */
package io.github.kafkak8s.decorate.dekorate;
