package io.github.kafkak8s.takeover.move;

import io.github.kafkak8s.takeover.comparison.Comparison;
import io.github.kafkak8s.takeover.description.Choices;
import io.github.kafkak8s.takeover.description.Described;
import io.github.kafkak8s.takeover.input.ImportException;
import io.github.kafkak8s.takeover.policy.OldPods;
import io.github.kafkak8s.takeover.running.Installations.Resource;
import java.util.List;
import java.util.Set;

/** What somebody asked an operator for, as the description of a new cluster: no pod of an operator can be taken over. */
public record CustomResources(Resource resource) {
    /**
     * The description.
     *
     * @throws ImportException if no description says it
     */
    public Described describe(Set<String> accepted) {
        Choices choices = new Choices();
        ResourceFields fields = new ResourceFields(choices, ResourceSettings.of(resource));
        List<OldPods> pods = resource.isOfStrimzi() ? List.of(StrimziListeners.pods(resource)) : List.of();
        return choices.describe(
                accepted,
                findings -> resource.isOfStrimzi()
                        ? new StrimziResources(resource, fields, findings).describe()
                        : new KafkaclusterResource(resource, fields, findings).describe(),
                Comparison.ofMove(resource.objects(), List.of(fields.old()), pods),
                "");
    }
}
