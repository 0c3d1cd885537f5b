package io.github.kafkak8s.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.golden.Samples;
import io.github.kafkak8s.model.KafkaVersion;
import io.github.kafkak8s.products.PodFiles;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** The POM has a Surefire execution for the newest version of each release line of Kafka, and for each product in a golden. */
class GoldenVersionsTest {

    @Test
    void theNewestVersionOfEachLineIsTested() throws Exception {
        assertThat(values("//dependency[artifactId='kafka_2.13']/version"))
                .containsExactlyInAnyOrderElementsOf(
                        KafkaVersion.NEWEST.stream().map(KafkaVersion::toString).toList());
        assertThat(Samples.root().resolve("docs/tests.md"))
                .content()
                .contains(
                        KafkaVersion.NEWEST.stream().map(KafkaVersion::toString).collect(Collectors.joining(", ")));
    }

    @Test
    void theProductsOfAllGoldensAreOnAClassPath() throws Exception {
        Set<String> tested = new HashSet<>();
        KafkaVersion.LINES.forEach(line -> tested.add("kafka:" + line));
        values("//dependency[artifactId='zookeeper']/version")
                .forEach(version -> tested.add("zookeeper:" + version.replaceFirst("[.]\\d+$", "")));

        assertThat(PodFiles.all())
                .allSatisfy(files -> assertThat(files.product().replaceFirst("[.]\\d+$", ""))
                        .as("%s: no execution of Surefire in kafka-tests/pom.xml has it", files.path())
                        .isIn(tested));
    }

    /** Surefire ignores the additional class paths when it decides whether an execution has already run. */
    @Test
    void noExecutionIsTakenForAnother() throws Exception {
        assertThat(values("//reportNameSuffix"))
                .doesNotHaveDuplicates()
                .hasSameSizeAs(values("//additionalClasspathDependencies"));
    }

    private static List<String> values(String path) throws Exception {
        Document pom = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(Samples.root().resolve("kafka-tests/pom.xml").toFile());
        NodeList nodes =
                (NodeList) XPathFactory.newDefaultInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> nodes.item(i).getTextContent())
                .toList();
    }
}
