/**
 * The shell scripts that run in pods. Each script is a {@code .sh} resource, and a class fills in its placeholders with {@link
 * io.github.kafkak8s.text.TextFile}.
 *
 * <p>Caution: one changed byte in {@code start.sh} or {@code certificates.sh} restarts users' pods, even in a comment. Comments that
 * begin with <code>#&#64;</code> are not rendered, so you can change them freely.
 */
package io.github.kafkak8s.scripts;
