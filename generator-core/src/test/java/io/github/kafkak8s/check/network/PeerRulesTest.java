package io.github.kafkak8s.check.network;

import static io.github.kafkak8s.check.TestClusters.kraft;
import static io.github.kafkak8s.check.TestClusters.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.kafkak8s.check.Check;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.listener.Listener;
import io.github.kafkak8s.model.network.NetworkPeer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules about services and NetworkPolicies, with the exact message that users see. */
class PeerRulesTest {
    @ParameterizedTest
    @MethodSource("network")
    void eachRuleNamesPlaceValueAndFix(KafkaCluster cluster, String expected) {
        assertThat(problems(cluster)).isEqualTo(expected);
    }

    static Stream<Arguments> network() {
        return Stream.of(
                arguments(
                        kraft().networking(n -> n.bootstrapServiceAnnotation("my load balancer", "x")),
                        "networking.bootstrapServiceAnnotation[my load balancer]: the key is not a valid label"
                                + " key. Use at most 63 letters, digits, \"-\", \"_\" and \".\", starting and ending with a"
                                + " letter or digit. A DNS prefix is optional, e.g. \"example.com/tier\"."),
                arguments(
                        kraft().networking(n -> n.bootstrapServiceAnnotation("a", "\ud800")),
                        "networking.bootstrapServiceAnnotation[a]: the value contains half of a Unicode surrogate"
                                + " pair, which is not a valid character. Remove it."),
                arguments(
                        peers(NetworkPeer.namespace("shop")).networking(n -> n.networkPolicies(false)),
                        "listeners[client].peers: have no effect without NetworkPolicies, so anyone could connect."
                                + " Remove the peers, or remove networkPolicies(false)."),
                arguments(
                        peers(
                                NetworkPeer.namespace("shop"),
                                NetworkPeer.cidr("10.20.0.0/16").podLabel("app", "cart")),
                        "listeners[client].peers[1]: combines an address range with labels, which select pods."
                                + " Use two separate peers."),
                arguments(
                        peers(NetworkPeer.namespace("Shop")),
                        "listeners[client].peers[0].namespace: \"Shop\" is not a valid namespace name, so this peer"
                                + " would match no pod. Use at most 63 lower-case letters, digits and \"-\", starting and"
                                + " ending with a letter or digit."),
                arguments(
                        peers(NetworkPeer.pods("my app", "cart")),
                        "listeners[client].peers[0].podLabel[my app]: the key is not a valid label key. Use at"
                                + " most 63 letters, digits, \"-\", \"_\" and \".\", starting and ending with a letter or digit."
                                + " A DNS prefix is optional, e.g. \"example.com/tier\"."),
                arguments(
                        peers(NetworkPeer.cidr("broker.example.com/24")),
                        "listeners[client].peers[0].cidr: \"broker.example.com/24\" is not a valid CIDR."
                                + " Write the first address of the range and the prefix length, e.g."
                                + " \"10.20.0.0/16\" or \"2001:db8::/32\"."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0/0",
                "10.20.0.0/16",
                "192.168.1.255/32",
                "::/0",
                "::1/128",
                "2001:db8::/32",
                "2001:DB8:0:0:8000::/65",
                "fe80::1:2/127",
                "1:2:3:4:5:6:7:8/128"
            })
    void rangesOfAddressesAreCidrs(String cidr) {
        assertThat(Check.problems(peers(NetworkPeer.cidr(cidr)))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/8",
                "10.20.0.0",
                "10.20.0.0/",
                "10.20.0.0/33",
                "10.20.0.0/08",
                "10.20.0.0/-1",
                "10.20.0.1/16",
                "10.20.0/16",
                "10.20.0.0.0/16",
                "10.020.0.0/16",
                "10.20.0.256/32",
                "10.20.0.0/16 ",
                "٠.0.0.0/0",
                ":/0",
                ":::/0",
                "1::2::3/128",
                "1:2:3:4:5:6:7/128",
                "1:2:3:4:5:6:7:8:9/128",
                "1:2:3:4:5:6:7:8::/128",
                ":1:2:3:4:5:6:7:8/128",
                "12345::/16",
                "g::/16",
                "fe80::1%eth0/128",
                "2001:db8::/129",
                "2001:db8::1/64",
                "::ffff:10.0.0.0/104"
            })
    void anythingElseIsNoCidr(String cidr) {
        assertThat(Check.problems(peers(NetworkPeer.cidr(cidr))))
                .singleElement()
                .satisfies(problem -> assertThat(problem.path()).isEqualTo("listeners[client].peers[0].cidr"));
    }

    private static KafkaCluster peers(NetworkPeer... peers) {
        return kraft().listeners(Listener.plaintext("client", 9092).peers(peers));
    }

    @Test
    void aNamespaceLabelNeverWidensAPeer() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> NetworkPeer.pods("app", "cart").namespaceLabel("team", "shop"))
                .withMessageEndingWith("Start with NetworkPeer.anyNamespace().");
    }
}
