package io.github.kafkak8s.e2e;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;

/** A class of {@link io.github.kafkak8s.e2e.pod} that runs in the client's pod until it is told to end. */
final class PodProgram implements AutoCloseable {
    private final KafkaClient client;
    private final Background process;

    private PodProgram(KafkaClient client, Background process) {
        this.client = client;
        this.process = process;
    }

    /** Starts it with the bootstrap address, the file that ends it, and these arguments. */
    static PodProgram start(KafkaClient client, Class<?> program, String arguments) {
        return start(client, program, client.cluster().bootstrap(), arguments);
    }

    /** The same with another address. */
    static PodProgram start(KafkaClient client, Class<?> program, String bootstrap, String arguments) {
        String file = program.getName().replace('.', '/') + ".class";
        String copy = KafkaClient.WORK + "/" + file;
        String name = program.getSimpleName();
        client.run("rm -f " + end(name) + "; mkdir -p $(dirname " + copy + "); echo " + base64(program, file)
                + " | base64 -d >" + copy);
        return new PodProgram(
                client,
                Background.start(
                        client,
                        name,
                        "CLASSPATH=" + KafkaClient.WORK + " /opt/kafka/bin/kafka-run-class.sh " + program.getName()
                                + " " + bootstrap + " " + end(name) + " " + arguments));
    }

    /** What it said so far. */
    String output() {
        return client.run("cat " + process.log()).strip();
    }

    /** Ends it, and returns all that it said. */
    String end() {
        close();
        String output = output();
        System.out.println(client.cluster().cluster() + ", " + process.name() + ":\n" + output.indent(4));
        return output;
    }

    /** Waits until it ended, since it may have to put something back. */
    @Override
    public void close() {
        client.run("touch " + end(process.name()));
        process.await();
    }

    private static String end(String name) {
        return KafkaClient.WORK + "/" + name + ".end";
    }

    private static String base64(Class<?> program, String file) {
        try (InputStream bytes = program.getClassLoader().getResourceAsStream(file)) {
            return Base64.getEncoder().encodeToString(bytes.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
