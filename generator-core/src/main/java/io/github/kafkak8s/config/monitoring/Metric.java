package io.github.kafkak8s.config.monitoring;

/** Every metric that dashboards and alerts may use; {@code docs/reference/metrics.md} says what each means. */
enum Metric {
    UNDER_REPLICATED("kafka_server_replicamanager_underreplicatedpartitions", Source.BROKERS),
    UNDER_MIN_ISR("kafka_server_replicamanager_underminisrpartitioncount", Source.BROKERS),
    AT_MIN_ISR("kafka_server_replicamanager_atminisrpartitioncount", Source.BROKERS),
    OFFLINE_REPLICAS("kafka_server_replicamanager_offlinereplicacount", Source.BROKERS),
    LEADERS("kafka_server_replicamanager_leadercount", Source.BROKERS),
    REPLICAS("kafka_server_replicamanager_partitioncount", Source.BROKERS),
    ISR_SHRINKS("kafka_server_replicamanager_isrshrinks_total", Source.BROKERS),
    OFFLINE_LOG_DIRS("kafka_log_logmanager_offlinelogdirectorycount", Source.BROKERS),
    BROKER_STATE("kafka_server_kafkaserver_brokerstate", Source.BROKERS),
    MESSAGES_IN("kafka_server_brokertopicmetrics_messagesin_total", Source.BROKERS),
    BYTES_IN("kafka_server_brokertopicmetrics_bytesin_total", Source.BROKERS),
    BYTES_OUT("kafka_server_brokertopicmetrics_bytesout_total", Source.BROKERS),
    FAILED_PRODUCE("kafka_server_brokertopicmetrics_failedproducerequests_total", Source.BROKERS),
    FAILED_FETCH("kafka_server_brokertopicmetrics_failedfetchrequests_total", Source.BROKERS),
    HANDLER_IDLE("kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent", Source.BROKERS),
    BROKER_HANDLER_IDLE(
            "kafka_server_kafkarequesthandlerpool_brokerrequesthandleravgidlepercent", Source.COMBINED_BROKERS),
    NETWORK_IDLE("kafka_network_socketserver_networkprocessoravgidlepercent", Source.BROKERS),
    LISTENER_IDLE("kafka_server_socketserver_io_wait_ratio", Source.COMBINED_BROKERS),
    REQUEST_QUEUE("kafka_network_requestchannel_requestqueuesize", Source.BROKERS),
    REQUEST_TIME("kafka_network_requestmetrics_totaltimems", Source.BROKERS),
    ACTIVE_CONTROLLERS("kafka_controller_kafkacontroller_activecontrollercount", Source.CONTROLLERS),
    OFFLINE_PARTITIONS("kafka_controller_kafkacontroller_offlinepartitionscount", Source.CONTROLLERS),
    TOPICS("kafka_controller_kafkacontroller_globaltopiccount", Source.CONTROLLERS),
    PARTITIONS("kafka_controller_kafkacontroller_globalpartitioncount", Source.CONTROLLERS),
    UNCLEAN_ELECTIONS("kafka_controller_controllerstats_uncleanleaderelections_total", Source.CONTROLLERS),
    QUORUM_LEADER("kafka_server_raft_current_leader", Source.KRAFT),
    QUORUM_EPOCH("kafka_server_raft_current_epoch", Source.KRAFT),
    QUORUM_OFFSET("kafka_server_raft_high_watermark", Source.KRAFT),
    HEAP_USED("jvm_heap_memory_used_bytes", Source.ALL),
    HEAP_MAX("jvm_heap_memory_max_bytes", Source.ALL),
    GC_COUNT("jvm_gc_collectioncount_total", Source.ALL),
    GC_TIME("jvm_gc_collectiontime_total", Source.ALL),
    START_TIME("jvm_start_time_seconds", Source.ALL),
    TOPIC_MESSAGES_IN("kafka_topic_messagesin_total", Source.TOPICS),
    TOPIC_BYTES_IN("kafka_topic_bytesin_total", Source.TOPICS),
    TOPIC_BYTES_OUT("kafka_topic_bytesout_total", Source.TOPICS),
    PARTITION_SIZE("kafka_partition_size_bytes", Source.SIZES),
    PARTITION_END("kafka_partition_logendoffset", Source.PARTITIONS),
    PARTITION_UNDER_REPLICATED("kafka_partition_underreplicated", Source.PARTITIONS),
    GROUP_LAG("kafka_consumergroup_lag", Source.KAFKA_EXPORTER),
    GROUP_OFFSET("kafka_consumergroup_current_offset", Source.KAFKA_EXPORTER),
    GROUP_MEMBERS("kafka_consumergroup_members", Source.KAFKA_EXPORTER),
    TOPIC_END("kafka_topic_partition_current_offset", Source.KAFKA_EXPORTER),
    CERTIFICATE_EXPIRY("certmanager_certificate_expiration_timestamp_seconds", Source.CERT_MANAGER),
    CERTIFICATE_START("certmanager_certificate_not_before_timestamp_seconds", Source.CERT_MANAGER),
    SERVED_EXPIRY("probe_ssl_earliest_cert_expiry", Source.BLACKBOX),
    CRON_JOB_CREATED("kube_cronjob_created", Source.KUBE_STATE),
    CRON_JOB_SUCCEEDED("kube_cronjob_status_last_successful_time", Source.KUBE_STATE);

    /** Who exports it. */
    enum Source {
        BROKERS,
        /** Brokers that are controllers, too. */
        COMBINED_BROKERS,
        CONTROLLERS,
        KRAFT,
        ALL,
        TOPICS,
        SIZES,
        PARTITIONS,
        KAFKA_EXPORTER,
        CERT_MANAGER,
        BLACKBOX,
        KUBE_STATE
    }

    private final String text;
    private final Source source;

    Metric(String text, Source source) {
        this.text = text;
        this.source = source;
    }

    /** Its name in Prometheus. */
    @Override
    public String toString() {
        return text;
    }

    Source source() {
        return source;
    }
}
