package io.github.kafkak8s.node;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether an empty voter may start while the quorum has no leader. An empty voter votes for any candidate, so the empty voters
 * that run must never be a majority by themselves.
 *
 * @param addresses of all voters, by id
 */
record Voters(Map<Integer, String> addresses) {
    /**
     * A voter that crashes lets the next one try. Kafka crashes if it starts empty while the others still take it for their leader.
     */
    private static final Comparator<Greeting> TURN = Comparator.comparing((Greeting voter) -> !voter.hasMetadata())
            .thenComparingInt(Greeting::attempts)
            .thenComparingInt(Greeting::id);

    /** Whether no voter has any metadata. */
    boolean areAllEmpty(Map<Integer, Greeting> recent) {
        return addresses.keySet().stream()
                .allMatch(id -> recent.containsKey(id) && !recent.get(id).hasMetadata());
    }

    /** Whether no broker has any data. Brokers would discard their partitions if a quorum without metadata took over. */
    static boolean areAllBrokersEmpty(Collection<Greeting> recent) {
        List<Greeting> brokers = recent.stream().filter(Greeting::isBroker).toList();
        return !brokers.isEmpty()
                && brokers.stream().allMatch(broker -> broker.hasNothing() && broker.brokers() <= brokers.size());
    }

    /** The other voters that neither run nor wait. Each of them may have the newest metadata. */
    List<String> absent(Greeting own, Peers.Round round) {
        return others(own)
                .filter(address ->
                        !round.running().contains(address) && !round.waiting().containsKey(address))
                .toList();
    }

    /**
     * Whether this voter is one of the fewest that make a majority with the running voters. Such a majority can only elect a leader
     * that has the metadata of each running voter.
     */
    boolean isNeeded(Greeting own, Peers.Round round) {
        long ahead = others(own)
                .filter(address -> !round.waiting().containsKey(address)
                        || TURN.compare(round.waiting().get(address), own) < 0)
                .count();
        return absent(own, round).isEmpty() && ahead <= addresses.size() / 2;
    }

    /**
     * What an empty voter must wait for if the running quorum has other voters than its settings.
     *
     * @param accepted the ids that a person has accepted as the new voters, with any separator
     */
    Optional<String> mismatch(Collection<Integer> running, String accepted) {
        String named = ids(addresses.keySet());
        List<Integer> acceptedIds = Stream.of(accepted.split("[^0-9]+", -1))
                .filter(id -> id.matches("[0-9]{1,9}"))
                .map(Integer::valueOf)
                .toList();
        if (named.equals(ids(running)) || named.equals(ids(acceptedIds))) {
            return Optional.empty();
        }
        return Optional.of(
                "corrected settings. They name the controllers " + named + ", but the cluster has the controllers "
                        + ids(running) + ". To add brokers, set voters to " + running.size()
                        + " in the chart's values or the description. Until then, do not restart the other pods.");
    }

    private static String ids(Collection<Integer> ids) {
        return ids.stream().sorted().map(Object::toString).collect(Collectors.joining(","));
    }

    Stream<String> others(Greeting own) {
        return addresses.entrySet().stream()
                .filter(voter -> voter.getKey() != own.id())
                .map(Map.Entry::getValue);
    }
}
