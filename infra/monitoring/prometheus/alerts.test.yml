# promtool test rules: each alert fires when it should, and not before.
rule_files: [alerts.yml]
evaluation_interval: 15s

tests:
  - name: a node that does not answer
    interval: 15s
    input_series:
      - series: 'up{job="worker", node="worker-1"}'
        values: "1 1 1 1 0x20"
      - series: 'up{job="worker", node="worker-2"}'
        values: "1x24"
      - series: 'up{job="kafka-exporter"}'
        values: "0x40"
    alert_rule_test:
      - {eval_time: 1m30s, alertname: NodeDown, exp_alerts: []}
      - eval_time: 2m30s
        alertname: NodeDown
        exp_alerts:
          - exp_labels: {severity: critical, job: worker, node: worker-1}
            exp_annotations:
              summary: "worker-1 does not answer"
              description: "A worker's run continues on another worker from its last checkpoint. Without the master, running runs continue and new ones wait."
      - {eval_time: 4m, alertname: ExporterDown, exp_alerts: []}
      - eval_time: 6m
        alertname: ExporterDown
        exp_alerts:
          - exp_labels: {severity: info, job: kafka-exporter}
            exp_annotations:
              summary: "kafka-exporter does not answer"
              description: "The metrics that only this exporter provides are missing."

  - name: a worker is lost, a pause is not a loss
    interval: 15s
    input_series:
      - series: 'trainyard_losses_total{node="master", reason="unheard"}'
        values: "0x8 1x40"
      - series: 'trainyard_losses_total{node="master", reason="pause"}'
        values: "0x8 5x40"
      - series: 'trainyard_attempts_total{node="master", outcome="failed"}'
        values: "0x8 1x40"
      - series: 'trainyard_workers{node="master"}'
        values: "2x8 0x40"
    alert_rule_test:
      - {eval_time: 1m45s, alertname: WorkerLost, exp_alerts: []}
      - eval_time: 3m
        alertname: WorkerLost
        exp_alerts:
          - exp_labels: {severity: warning, reason: unheard}
            exp_annotations:
              summary: "A worker was lost while it trained a run (unheard)"
              description: "The run continues on another worker from its last checkpoint. After three losses without a new checkpoint, it ends as FAILED."
      - {eval_time: 9m, alertname: WorkerLost, exp_alerts: []}
      - eval_time: 3m
        alertname: RunsFail
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Runs have failed"
              description: "`trainyard runs --state failed` lists them, `trainyard show RUN` says why."
      - {eval_time: 3m, alertname: NoWorkers, exp_alerts: []}
      - eval_time: 4m
        alertname: NoWorkers
        exp_alerts:
          - exp_labels: {severity: critical, node: master}
            exp_annotations:
              summary: "The master receives no heartbeat from any worker"
              description: "Submitted runs wait in the queue."

  - name: health
    interval: 15s
    input_series:
      - series: 'trainyard_health_state{node="master"}'
        values: "0x4 1x40"
      - series: 'trainyard_health_state{node="worker-1"}'
        values: "0x4 2x40"
      - series: 'trainyard_health_state{node="worker-2"}'
        values: "0x4 1x3 0x40"
    alert_rule_test:
      - {eval_time: 2m45s, alertname: Degraded, exp_alerts: []}
      - eval_time: 5m
        alertname: Degraded
        exp_alerts:
          - exp_labels: {severity: warning, node: master}
            exp_annotations:
              summary: "master is DEGRADED"
              description: "A service is missing that the node can do without for a while; /health names it."
      - eval_time: 5m
        alertname: Down
        exp_alerts:
          - exp_labels: {severity: critical, node: worker-1}
            exp_annotations:
              summary: "worker-1 is DOWN"
              description: "A service is missing that the node needs; /health names it."

  - name: processors, memory, disk
    interval: 1m
    input_series:
      - series: 'system_cpu_usage{job="worker", node="worker-1"}'
        values: "1x30"
      - series: 'system_cpu_usage{job="worker", node="worker-2"}'
        values: "1x10 0.5 1x19"
      - series: 'process_cpu_usage{job="master", node="master"}'
        values: "0.45x30"
      - series: 'system_cpu_count{job="master", node="master"}'
        values: "2x30"
      - series: 'jvm_memory_used_bytes{area="heap", id="a", node="worker-1"}'
        values: "97x30"
      - series: 'jvm_memory_max_bytes{area="heap", id="a", node="worker-1"}'
        values: "100x30"
      - series: 'jvm_memory_max_bytes{area="heap", id="b", node="worker-1"}'
        values: "-1x30"
      - series: 'container_memory_working_set_bytes{container_label_com_docker_compose_service="redis", name="trainyard-redis-1"}'
        values: "96x30"
      - series: 'container_spec_memory_limit_bytes{container_label_com_docker_compose_service="redis", name="trainyard-redis-1"}'
        values: "100x30"
      - series: 'container_memory_working_set_bytes{container_label_com_docker_compose_service="unlimited"}'
        values: "96x30"
      - series: 'container_spec_memory_limit_bytes{container_label_com_docker_compose_service="unlimited"}'
        values: "0x30"
      - series: 'disk_free_bytes{node="master", path="/var/lib/trainyard"}'
        values: "6e9 4e9x29"
    alert_rule_test:
      - {eval_time: 14m, alertname: CpuBusy, exp_alerts: []}
      - eval_time: 20m
        alertname: CpuBusy
        exp_alerts:
          - exp_labels: {severity: info, node: worker-1}
            exp_annotations:
              summary: "The computer of worker-1 uses all its processors"
              description: "Training uses all the processor time that it can get. More workers on this computer do not make runs faster."
      - eval_time: 6m
        alertname: MasterCpuHigh
        exp_alerts:
          - exp_labels: {severity: warning, job: master, node: master}
            exp_annotations:
              summary: "The master uses most of a processor"
              description: "The master only coordinates. Dispatch and answers will be slow."
      - eval_time: 6m
        alertname: HeapFull
        exp_alerts:
          - exp_labels: {severity: warning, node: worker-1}
            exp_annotations:
              summary: "The heap of worker-1 is nearly full"
              description: "A process that runs out of heap exits and is restarted."
      - eval_time: 6m
        alertname: ContainerMemoryHigh
        exp_alerts:
          - exp_labels: {severity: warning, container_label_com_docker_compose_service: redis, name: trainyard-redis-1}
            exp_annotations:
              summary: "trainyard-redis-1 is near its memory limit"
              description: "At the limit, the kernel kills its process."
      - {eval_time: 1m, alertname: DiskLow, exp_alerts: []}
      - eval_time: 3m
        alertname: DiskLow
        exp_alerts:
          - exp_labels: {severity: critical, node: master}
            exp_annotations:
              summary: "The computer of master has less than 5 GB of free disk space"
              description: "Below 2 GB, no new dataset is accepted. A Kafka broker without free disk space exits."

  - name: data
    interval: 15s
    input_series:
      - series: 'trainyard_blobs_under_replicated{node="master"}'
        values: "0x4 3x40"
      - series: 'trainyard_degraded_operations_total{node="worker-1", operation="read"}'
        values: "0x4 1+1x40"
      - series: 'trainyard_degraded_operations_total{node="worker-2", operation="read"}'
        values: "7x44"
      - series: 'trainyard_blobs_lost{node="master"}'
        values: "0x4 1x400"
      - series: 'redis_up{job="redis-exporter"}'
        values: "1x4 0x40"
    alert_rule_test:
      - {eval_time: 5m, alertname: BlobsUnderReplicated, exp_alerts: []}
      - eval_time: 7m
        alertname: BlobsUnderReplicated
        exp_alerts:
          - exp_labels: {severity: warning, node: master}
            exp_annotations:
              summary: "3 blobs or datasets have only one copy"
              description: "They were written while a Cassandra node was down. They are copied once it is back."
      - eval_time: 5m
        alertname: CassandraDegraded
        exp_alerts:
          - exp_labels: {severity: warning, node: worker-1}
            exp_annotations:
              summary: "Only one Cassandra node answers requests from worker-1"
              description: "Reads and writes continue with one copy."
      - {eval_time: 1m, alertname: BlobsLost, exp_alerts: []}
      # The alert stays active.
      - eval_time: 90m
        alertname: BlobsLost
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Damaged blobs have no intact copy"
              description: "Runs that need them fail and name them. Store the dataset again."
      - {eval_time: 1m30s, alertname: RedisDown, exp_alerts: []}
      - eval_time: 3m
        alertname: RedisDown
        exp_alerts:
          - exp_labels: {severity: warning, job: redis-exporter}
            exp_annotations:
              summary: "Redis does not answer"
              description: "Workers read from Cassandra instead, so loading takes longer."

  - name: kafka
    interval: 15s
    input_series:
      - series: 'kafka_brokers{job="kafka-exporter"}'
        values: "3x4 2x40"
      - series: 'kafka_topic_partition_under_replicated_partition{topic="trainyard.tasks", partition="0"}'
        values: "0x4 1x40"
      - series: 'kafka_topic_partition_under_replicated_partition{topic="trainyard.tasks", partition="1"}'
        values: "0x4 1x40"
      - series: 'kafka_topic_partition_under_replicated_partition{topic="trainyard.logs", partition="0"}'
        values: "0x44"
      - series: 'kafka_consumergroup_lag{consumergroup="trainyard.workers", topic="trainyard.tasks", partition="0"}'
        values: "-1x80"
      - series: 'kafka_topic_partition_current_offset{topic="trainyard.tasks", partition="0"}'
        values: "14x80"
      - series: 'kafka_topic_partition_oldest_offset{topic="trainyard.tasks", partition="0"}'
        values: "10x80"
      - series: 'kafka_consumergroup_lag{consumergroup="trainyard.workers", topic="trainyard.tasks", partition="1"}'
        values: "2x80"
      - series: 'kafka_consumergroup_members{consumergroup="trainyard.workers"}'
        values: "2x80"
      - series: 'trainyard_journal_lag{node="worker-1"}'
        values: "0x4 500x40"
      - series: 'trainyard_history_lag{node="master"}'
        values: "20000x44"
      - series: 'trainyard_telemetry_lost_total{node="worker-1", topic="trainyard.logs"}'
        values: "0x4 12x40"
    alert_rule_test:
      - {eval_time: 1m30s, alertname: KafkaBrokersMissing, exp_alerts: []}
      - eval_time: 3m
        alertname: KafkaBrokersMissing
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Only 2 of 3 Kafka brokers are available"
              description: "With two brokers, everything works. With one, no new records are accepted."
      - eval_time: 5m
        alertname: KafkaUnderReplicated
        exp_alerts:
          - exp_labels: {severity: warning, topic: trainyard.tasks}
            exp_annotations:
              summary: "2 partitions of trainyard.tasks lack a replica"
              description: "A broker is down or still catching up."
      - {eval_time: 9m, alertname: KafkaConsumerLag, exp_alerts: []}
      - eval_time: 11m
        alertname: KafkaConsumerLag
        exp_alerts:
          - exp_labels: {severity: warning, topic: trainyard.tasks}
            exp_annotations:
              summary: "6 tasks are in partitions that no worker reads"
              description: "Their runs were dispatched again. Check the workers' logs."
      - eval_time: 3m
        alertname: JournalLag
        exp_alerts:
          - exp_labels: {severity: warning, node: worker-1}
            exp_annotations:
              summary: "worker-1 is 500 records behind the journal"
              description: "Its decisions are based on old data. A worker that cannot read the journal for 30 s suspends its run."
      - eval_time: 6m
        alertname: HistoryLag
        exp_alerts:
          - exp_labels: {severity: warning, node: master}
            exp_annotations:
              summary: "20000 records are not yet in the run history"
              description: "Live charts are not affected, but the history is late."
      - eval_time: 3m
        alertname: TelemetryLost
        exp_alerts:
          - exp_labels: {severity: warning, node: worker-1}
            exp_annotations:
              summary: "worker-1 dropped metrics or log lines"
              description: "Kafka did not accept them in time. Runs are not affected, but their charts have gaps."

  # Broker 3 leads nothing. It ends together with broker 2 after 5 minutes. After 20, no leader answers.
  - name: kafka without a quorum still lists three brokers, and no groups
    interval: 1m
    input_series:
      - series: 'kafka_brokers{job="kafka-exporter"}'
        values: "3x30"
      - series: 'kafka_topic_partition_replicas{topic="trainyard.tasks", partition="0"}'
        values: "3x30"
      - series: 'kafka_topic_partition_replicas{topic="trainyard.tasks", partition="1"}'
        values: "3x30"
      - series: 'kafka_topic_partition_leader{topic="trainyard.tasks", partition="0"}'
        values: "1x30"
      - series: 'kafka_topic_partition_leader{topic="trainyard.tasks", partition="1"}'
        values: "2x30"
      - series: 'kafka_topic_partition_current_offset{topic="trainyard.tasks", partition="0"}'
        values: "9x19 stale"
      - series: 'kafka_topic_partition_current_offset{topic="trainyard.tasks", partition="1"}'
        values: "9x4 stale"
      - series: 'kafka_topic_partition_oldest_offset{topic="trainyard.tasks", partition="0"}'
        values: "0x19 stale"
      - series: 'kafka_topic_partition_oldest_offset{topic="trainyard.tasks", partition="1"}'
        values: "0x4 stale"
    alert_rule_test:
      - {eval_time: 4m, alertname: KafkaBrokersMissing, exp_alerts: []}
      - eval_time: 7m
        alertname: KafkaBrokersMissing
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Only 1 of 3 Kafka brokers are available"
              description: "With two brokers, everything works. With one, no new records are accepted."
      - eval_time: 22m
        alertname: KafkaBrokersMissing
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Only 0 of 3 Kafka brokers are available"
              description: "With two brokers, everything works. With one, no new records are accepted."
      - {eval_time: 18m, alertname: KafkaConsumerLag, exp_alerts: []}
