/** The Markdown pages next to the manifests: README.md for reviewers, and OPERATIONS.md. */
package io.github.kafkak8s.pages;
