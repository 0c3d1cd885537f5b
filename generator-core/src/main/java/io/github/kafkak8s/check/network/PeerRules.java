package io.github.kafkak8s.check.network;

import io.github.kafkak8s.check.Grammar;
import io.github.kafkak8s.check.LabelRules;
import io.github.kafkak8s.check.NameRules;
import io.github.kafkak8s.check.Problems;
import io.github.kafkak8s.model.network.NetworkPeer;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Checks who may connect to a listener or a companion. */
public final class PeerRules {
    /** The label that Kubernetes gives each namespace. */
    public static final String NAMESPACE_LABEL = "kubernetes.io/metadata.name";

    private static final Pattern PREFIX = Pattern.compile("0|[1-9][0-9]{0,2}");

    private PeerRules() {}

    /** Who may connect to a listener or a companion. */
    public static void check(Problems problems, List<NetworkPeer> peers) {
        for (int i = 0; i < peers.size(); i++) {
            peer(problems.at("[" + i + "]"), peers.get(i));
        }
    }

    private static void peer(Problems problems, NetworkPeer peer) {
        boolean pods = peer.namespaceLabels().isPresent() || !peer.podLabels().isEmpty();
        problems.addIf(
                peer.cidr().isPresent() && pods,
                "combines an address range with labels, which select pods. Use two separate peers.");
        Map<String, String> namespace = new TreeMap<>(peer.namespaceLabels().orElseGet(Collections::emptySortedMap));
        String name = namespace.remove(NAMESPACE_LABEL);
        problems.addIf(
                name != null && !NameRules.NAMESPACE.matcher(name).matches(),
                ".namespace",
                "\"" + name + "\" is not a valid namespace name, so this peer would match no pod."
                        + " Use at most 63 lower-case letters, digits and \"-\", starting and ending with a letter or digit.");
        LabelRules.labels(problems.at(".namespace"), namespace);
        LabelRules.labels(problems.at(".podLabel"), peer.podLabels());
        peer.cidr()
                .ifPresent(cidr -> problems.addIf(
                        !isCidr(cidr),
                        ".cidr",
                        "\"" + cidr
                                + "\" is not a valid CIDR. Write the first address of the range and the prefix length, e.g."
                                + " \"10.20.0.0/16\" or \"2001:db8::/32\"."));
    }

    /** Like new versions of Kubernetes, this refuses leading zeros, and bits after the prefix. */
    private static boolean isCidr(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length != 2
                || !Grammar.isAddress(parts[0])
                || !PREFIX.matcher(parts[1]).matches()) {
            return false;
        }
        int free = bits(parts[0]) - Integer.parseInt(parts[1]);
        BigInteger address = number(parts[0]);
        return free >= 0 && (address.signum() == 0 || address.getLowestSetBit() >= free);
    }

    /** Whether a range contains all addresses of another range. A text that is not a range contains only itself. */
    public static boolean contains(String range, String other) {
        if (!isCidr(range) || !isCidr(other)) {
            return range.equals(other);
        }
        String[] wide = range.split("/", -1);
        String[] narrow = other.split("/", -1);
        int prefix = Integer.parseInt(wide[1]);
        int free = bits(wide[0]) - prefix;
        return bits(wide[0]) == bits(narrow[0])
                && prefix <= Integer.parseInt(narrow[1])
                && number(wide[0]).shiftRight(free).equals(number(narrow[0]).shiftRight(free));
    }

    private static int bits(String address) {
        return address.contains(".") ? 32 : 128;
    }

    private static BigInteger number(String address) {
        boolean isIpv4 = bits(address) == 32;
        long colons = address.chars().filter(character -> character == ':').count();
        String[] parts = isIpv4
                ? address.split("\\.", -1)
                : address.replace("::", ":" + "0:".repeat((int) (8 - colons))).split(":", -1);
        BigInteger number = BigInteger.ZERO;
        for (String part : parts) {
            // A part is empty where "::" is at the beginning or at the end.
            number = number.shiftLeft(isIpv4 ? 8 : 16).or(new BigInteger("0" + part, isIpv4 ? 10 : 16));
        }
        return number;
    }
}
