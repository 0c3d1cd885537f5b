package io.github.kafkak8s.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PeersTest {
    private static final Greeting FIRST = new Greeting(0, 3, false, false, 0);
    private static final Greeting SECOND = new Greeting(Integer.MAX_VALUE, 0, true, false, 2);

    @Test
    void bothSidesLearnFromOneGreetingAndOtherClientsGetNoAnswer() throws IOException {
        String address = "localhost:" + freePort();
        try (Peers first = new Peers(FIRST, Optional.empty());
                Peers second = new Peers(SECOND, Optional.empty())) {
            assertThat(second.greet(List.of(address)).waiting()).isEmpty();
            first.listen(Connection.port(address));

            Peers.Round round;
            do {
                round = second.greet(List.of(address));
            } while (round.waiting().isEmpty());

            assertThat(round.waiting()).containsEntry(address, FIRST);
            assertThat(round.running()).isEmpty();
            assertThat(first.recent().values()).containsExactlyInAnyOrder(FIRST, SECOND);
            try (Connection client = Connection.open(address, Optional.empty(), 0)) {
                assertThatIOException().isThrownBy(() -> client.apiVersions("adminclient-1"));
            }
        }
    }

    @Test
    void aGreetingIsReadBackAlsoWithMoreFieldsAndADamagedOneThrowsNothing() {
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            Greeting greeting = new Greeting(
                    random.nextInt(Integer.MAX_VALUE),
                    random.nextInt(500),
                    random.nextBoolean(),
                    random.nextBoolean(),
                    random.nextInt(99));
            StringBuilder damaged = new StringBuilder(greeting.text());
            damaged.insert(random.nextInt(damaged.length()), "9_\0-".charAt(random.nextInt(4)));

            assertThat(Greeting.parse(greeting.text() + "_newer")).contains(greeting);
            assertThat(Greeting.parse(damaged.toString())).isNotNull();
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
