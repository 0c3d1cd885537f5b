/** The rules that check a description. Each rule adds the problems it finds and never throws, so that all problems are reported at once. */
package io.github.kafkak8s.check;
