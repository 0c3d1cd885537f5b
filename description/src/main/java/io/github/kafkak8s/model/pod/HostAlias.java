package io.github.kafkak8s.model.pod;

import io.github.kafkak8s.records.Copy;
import java.util.List;

/**
 * A line in the pod's {@code /etc/hosts}. Writes an entry of {@code hostAliases}.
 *
 * @param ip IPv4 or IPv6 address
 * @param hostnames the names that resolve to this address
 */
public record HostAlias(String ip, List<String> hostnames) {
    public HostAlias {
        hostnames = Copy.of(hostnames);
    }
}
