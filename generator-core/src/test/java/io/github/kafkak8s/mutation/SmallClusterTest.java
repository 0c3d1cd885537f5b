package io.github.kafkak8s.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.output.UnifiedDiff;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * What {@link KafkaCluster#small()} leaves out, and what it keeps. A new component of the model fails here until somebody has
 * decided: would a laptop's cluster have what it needs?
 */
class SmallClusterTest {
    private static final String LEFT_OUT = """
            Addresses: bootstrap each gateway gatewayNamespace via
            Brokers: rack
            Claim: accessMode annotations attributesClass labels made name selector storageClass template
            ClaimRetention: whenDeleted whenScaled
            Destination: peers ports
            Egress: apiServer destinations dns
            EmptyDir: medium survives
            ExistingClaim: claimName
            Fixed: name
            Gateway: domain name namespace port
            HostPathVolumes: paths
            KafkaCluster: storageClasses
            LoadBalancers: annotations domain
            LocalVolume: node path
            LocalVolumes: disks
            Monitoring: hasAlerts
            Networking: bootstrapServiceType egress
            NodeLabels: label operator values
            OfZone: kubectl
            Placement: nearCoordination nearPods nodeSelector preferredNodes requiredNodes
            Resources: cpuLimit ephemeralStorage ephemeralStorageLimit
            SchedulingClasses: priority runtime scheduler
            StorageClass: bindingMode expansion mountOptions name parameters provisioner reclaimPolicy
            """;

    private static final String KEPT = """
            Additions: containers hostAliases initContainers mounts ports volumes
            Application: hasFullAccess listener name namespace oauthClient passwordSecret secret subject uses
            BrokerConfig: pluginSettings settings
            BrokerPool: name
            Brokers: count firstNodeId leaving logFolder metadataStorage mountPath nodeIds
            Claim: size
            ClientCertificate: certificateKey privateKeyKey secret
            ClientQuota: consumeRate mutationRate produceRate requestPercent
            Cmak: loginSecret
            Combined: voters
            CompanionSettings: image peers
            ConfigMapKey: configMap key
            Dedicated: dynamic firstNodeId logFolder mountPath size
            EmptyDir: dataLossAccepted sizeLimit
            Ensemble: encrypted size
            Environment: references secrets variables
            EnvironmentReference: name
            External: connect
            ExtraContainer: args command image mounts name ports
            Field: path
            HostAlias: hostnames ip
            HostPathVolumes: size
            Image: pullPolicy reference scripts volumes
            InSecret: secret users
            Inherited: brokerLogin brokerUser clientUsers controllerLogin controllerPort controllerUser jaas listener passwords port
            Issued: clusterIssuer issuer
            Jaas: key secret
            JavaAgent: image jar port
            Jbod: volumes
            JmxSidecar: image jar port
            Jvm: collector heap heapPercent options systemProperties
            KafbatUi: loginSecret oauthClient
            KafkaCluster: brokerPools chartSwitches clusterId companions kubernetes listeners name namedVersion
            KafkaExporter: groups topics
            KafkaScripts: folder suffix
            KontrolAgent: app masters role
            Listener: allowed certificates kafkaName name openAccepted plainUsers port protocol scramSha256Accepted scramWithoutTlsAccepted tokens
            LocalVolumes: size
            Login: mechanism secret user
            Metadata: annotations labels
            Migration: phase
            MirrorMaker: authority bootstrapServers clientCertificate config encrypted groups login topics
            Monitoring: detail discovery exporterConfig hasDashboard labels
            Mount: path readOnly volume
            NamedPort: name number
            Names: service serviceAccount serviceAccountExists statefulSet
            Namespace: annotations created labels name
            NetworkPeer: cidr namespaceLabels podLabels
            Networking: bootstrapService bootstrapServiceAnnotations clusterDomain defaultPeers ipFamilies ipFamilyPolicy mesh networkPolicies
            NodePorts: firstPort host
            OAuthClient: scope secret user
            OfClaim: claim name
            OfConfigMap: configMap name
            OfImage: image name
            OfSecret: name secret subject
            OfToken: name
            Peers: named
            Placement: separation spread tolerations
            PodSecurity: fsGroup group user
            PodSettings: image serviceAccountAnnotations
            Provisioning: applications finalizedVersion rebalancing testTopic topics verification
            Resources: cpu memory
            Scratch: name sizeLimit
            SecretKey: key secret
            Security: acls certificates inherited step superUsers
            ServiceSettings: allocateLoadBalancerNodePorts annotations bootstrapAnnotations brokerAnnotations externalTrafficPolicy labels loadBalancerClass
            Settings: disruptionBudgets imagePullSecrets logConfiguration logFormat logLevel loggers registryMirror zooKeeperLogFormat
            Telegraf: outputs secret
            Timing: shutdownGrace startupTimeout
            Tokens: audience issuer jwks principalClaim testClient tokenEndpoint
            Toleration: key period value
            Topic: config diskShare isDeleted name partitions replicationFactor
            TopicLimits: partitions replicationFactor retention
            """;

    @Test
    void eachComponentIsKeptOrLeftOut() {
        Set<String> kept = new TreeSet<>();
        Set<String> all = new TreeSet<>();
        for (KafkaCluster base : MutationTest.bases().values()) {
            for (Map.Entry<String, List<Object>> mutated :
                    MutationTest.MUTATIONS.of(base).entrySet()) {
                all.add(mutated.getKey());
                if (mutated.getValue().stream()
                        .anyMatch(mutant -> !((KafkaCluster) mutant).small().equals(base.small()))) {
                    kept.add(mutated.getKey());
                }
            }
        }
        all.removeAll(kept);

        assertThat(UnifiedDiff.of(
                        Map.of("LEFT_OUT", LEFT_OUT, "KEPT", KEPT),
                        Map.of("LEFT_OUT", byRecord(all), "KEPT", byRecord(kept))))
                .as("The lines with + show what small() does now. If the result runs on a laptop, copy these lines to"
                        + " the lists in SmallClusterTest. Otherwise, reset the option in SmallProfile.")
                .isEmpty();
    }

    /** A line for each record, with its components. */
    private static String byRecord(Set<String> components) {
        return components.stream()
                .map(component -> component.split("[.]"))
                .collect(Collectors.groupingBy(
                        name -> name[0], TreeMap::new, Collectors.mapping(name -> name[1], Collectors.joining(" "))))
                .entrySet()
                .stream()
                .map(record -> record.getKey() + ": " + record.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
