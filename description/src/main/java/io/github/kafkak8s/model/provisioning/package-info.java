/** Topics, applications and their permissions, which a Job applies to the running cluster. */
package io.github.kafkak8s.model.provisioning;
