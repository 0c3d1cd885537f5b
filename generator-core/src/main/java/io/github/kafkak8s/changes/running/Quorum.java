package io.github.kafkak8s.changes.running;

import io.github.kafkak8s.layout.RenderedKeys;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Who keeps the metadata of a cluster.
 *
 * @param kind how messages call it
 * @param owner the StatefulSet of its members; empty if it is somebody else's
 * @param members host by id, of ZooKeeper with its ports; of an external ensemble, hosts by themselves
 * @param isDynamic whether controllers join by themselves
 */
public record Quorum(Kind kind, String owner, SortedMap<String, String> members, boolean isDynamic) {

    private static final String SERVER = "server.";

    public enum Kind {
        ENSEMBLE("ZooKeeper"),
        EXTERNAL("an external ZooKeeper"),
        COMBINED("combined mode"),
        DEDICATED("dedicated controllers");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /** Of all StatefulSets of a cluster; empty if their files are not there. Kinds are in the order in which they count. */
    public static Optional<Quorum> of(Collection<RunningSet> sets) {
        // At the end of a migration, ZooKeeper runs although nobody needs it.
        boolean isLeft =
                sets.stream().anyMatch(set -> set.isBroker() && set.settings().containsKey("process.roles"));
        return sets.stream()
                .flatMap(set -> of(set).stream())
                .filter(quorum -> !isLeft || quorum.kind != Kind.ENSEMBLE)
                .min(Comparator.comparing(Quorum::kind));
    }

    private static Optional<Quorum> of(RunningSet set) {
        if (set.files().containsKey("zoo.cfg")) {
            SortedMap<String, String> servers = new TreeMap<>();
            set.settings().forEach((key, host) -> {
                if (key.startsWith(SERVER)) {
                    servers.put(key.substring(SERVER.length()), host);
                }
            });
            return Optional.of(new Quorum(Kind.ENSEMBLE, set.name(), servers, false));
        }
        if (set.isController()) {
            Kind kind = set.isBroker() ? Kind.COMBINED : Kind.DEDICATED;
            // Not the port: what pods use is compared elsewhere.
            String voters = set.setting("controller.quorum.voters").replaceAll(":[0-9]+(?=,|$)", "");
            boolean isDynamic = set.settings().containsKey(RenderedKeys.AUTO_JOIN);
            return Optional.of(new Quorum(kind, set.name(), members(voters, ""), isDynamic));
        }
        String connect = set.setting("zookeeper.connect");
        return connect.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Quorum(Kind.EXTERNAL, "", members(connect, connect.replaceFirst("^[^/]*", "")), false));
    }

    private static SortedMap<String, String> members(String list, String chroot) {
        SortedMap<String, String> members = new TreeMap<>();
        for (String member : List.of(list.replaceFirst("/.*", "").split(","))) {
            members.put(member.replaceFirst("@.*", "") + chroot, member.replaceFirst(".*@", ""));
        }
        return members;
    }

    /** Whether brokers would find the metadata of the other one here. */
    public boolean isSame(Quorum other) {
        return kind == other.kind
                && (kind != Kind.EXTERNAL || !Collections.disjoint(members.keySet(), other.members.keySet()));
    }

    /** Whether the same members have other addresses. */
    public boolean hasMoved(Quorum now) {
        return members.keySet().equals(now.members.keySet()) && !members.equals(now.members);
    }

    public String words() {
        return kind == Kind.EXTERNAL ? kind + " at " + String.join(",", members.keySet()) : kind.toString();
    }
}
