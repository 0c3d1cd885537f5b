/** The folders of the output: who may write them, what is there, and what new ones change. */
package io.github.kafkak8s.folders;
