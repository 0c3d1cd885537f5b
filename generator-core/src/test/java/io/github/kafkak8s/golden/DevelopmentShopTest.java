package io.github.kafkak8s.golden;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.kafka.DevelopmentShop;
import io.github.kafkak8s.Generator;
import org.junit.jupiter.api.Test;

/** The golden of the sample topics-as-code has only the manifests of its production environment. */
class DevelopmentShopTest {
    @Test
    void rendersItsExtraTopic() {
        assertThat(Generator.manifests(new DevelopmentShop().define()).values())
                .anyMatch(file -> file.contains("trial:"));
    }
}
