# The only source of alert rules. Prometheus evaluates them directly, and Grafana's rules are generated from them
# (GrafanaAlertConverterTest writes and compares them). alerts.test.yml tests when each alert fires and when not.
groups:
  - name: nodes
    rules:
      - alert: NodeDown
        expr: up{job=~"master|worker"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} does not answer"
          description: "A worker's run continues on another worker from its last checkpoint. Without the master, running runs continue and new ones wait."

      - alert: WorkerLost
        expr: sum by (reason) (increase(trainyard_losses_total{reason=~"process_ended|unheard|restarted|stalled"}[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A worker was lost while it trained a run ({{ $labels.reason }})"
          description: "The run continues on another worker from its last checkpoint. After three losses without a new checkpoint, it ends as FAILED."

      - alert: NoWorkers
        expr: trainyard_workers == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The master receives no heartbeat from any worker"
          description: "Submitted runs wait in the queue."

      - alert: Degraded
        expr: trainyard_health_state == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is DEGRADED"
          description: "A service is missing that the node can do without for a while; /health names it."

      - alert: Down
        expr: trainyard_health_state == 2
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} is DOWN"
          description: "A service is missing that the node needs; /health names it."

      - alert: RunsFail
        expr: sum(increase(trainyard_attempts_total{outcome="failed"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Runs have failed"
          description: "`trainyard runs --state failed` lists them, `trainyard show RUN` says why."

  - name: resources
    rules:
      - alert: CpuBusy
        expr: max by (node) (system_cpu_usage{job=~"master|worker"}) > 0.95
        for: 15m
        labels: {severity: info}
        annotations:
          summary: "The computer of {{ $labels.node }} uses all its processors"
          description: "Training uses all the processor time that it can get. More workers on this computer do not make runs faster."

      - alert: MasterCpuHigh
        expr: process_cpu_usage{job="master"} * system_cpu_count{job="master"} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The master uses most of a processor"
          description: "The master only coordinates. Dispatch and answers will be slow."

      - alert: HeapFull
        expr: sum by (node) (jvm_memory_used_bytes{area="heap"}) / sum by (node) (jvm_memory_max_bytes{area="heap"} > 0) > 0.95
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.node }} is nearly full"
          description: "A process that runs out of heap exits and is restarted."

      - alert: ContainerMemoryHigh
        expr: container_memory_working_set_bytes{container_label_com_docker_compose_service!=""} / (container_spec_memory_limit_bytes{container_label_com_docker_compose_service!=""} > 0) > 0.95
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} is near its memory limit"
          description: "At the limit, the kernel kills its process."

      - alert: DiskLow
        expr: min by (node) (disk_free_bytes) < 5e9
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The computer of {{ $labels.node }} has less than 5 GB of free disk space"
          description: "Below 2 GB, no new dataset is accepted. A Kafka broker without free disk space exits."

  - name: data
    rules:
      - alert: BlobsUnderReplicated
        expr: trainyard_blobs_under_replicated > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} blobs or datasets have only one copy"
          description: "They were written while a Cassandra node was down. They are copied once it is back."

      - alert: CassandraDegraded
        expr: sum by (node) (increase(trainyard_degraded_operations_total[5m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Only one Cassandra node answers requests from {{ $labels.node }}"
          description: "Reads and writes continue with one copy."

      - alert: BlobsLost
        expr: sum(trainyard_blobs_lost) > 0
        labels: {severity: critical}
        annotations:
          summary: "Damaged blobs have no intact copy"
          description: "Runs that need them fail and name them. Store the dataset again."

      - alert: RedisDown
        expr: redis_up == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Redis does not answer"
          description: "Workers read from Cassandra instead, so loading takes longer."

  - name: kafka
    rules:
      - alert: KafkaBrokersMissing
        # Without a quorum, nobody removes a dead broker from kafka_brokers. So while a partition has no offset, only
        # the leaders that answer count. Not always, because a broker that is back leads nothing for some minutes.
        # Without any broker, the exporter does not answer in time; then Down and ExporterDown fire.
        expr: >-
          ((count(count_values("broker", kafka_topic_partition_leader and kafka_topic_partition_current_offset)) or vector(0))
          and on () (kafka_topic_partition_replicas unless kafka_topic_partition_current_offset)
          or min(kafka_brokers)) < 3
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Only {{ $value }} of 3 Kafka brokers are available"
          description: "With two brokers, everything works. With one, no new records are accepted."

      - alert: KafkaUnderReplicated
        expr: sum by (topic) (kafka_topic_partition_under_replicated_partition) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.topic }} lack a replica"
          description: "A broker is down or still catching up."

      - alert: KafkaConsumerLag
        # The exporter reports -1 for a partition that was never read; then all its records count. The limit is above
        # the few tasks whose offsets are not committed yet: a partition that no worker reads soon has more.
        # While the group's coordinator does not answer, the exporter reports no members, and the lag is unknown.
        expr: >-
          sum by (topic) (
          (kafka_consumergroup_lag{consumergroup="trainyard.workers"} >= 0)
          or on (topic, partition)
          (kafka_topic_partition_current_offset{topic="trainyard.tasks"} - kafka_topic_partition_oldest_offset)
          ) > 5
          and on () kafka_consumergroup_members{consumergroup="trainyard.workers"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} tasks are in partitions that no worker reads"
          description: "Their runs were dispatched again. Check the workers' logs."

      - alert: JournalLag
        expr: trainyard_journal_lag > 100
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is {{ $value }} records behind the journal"
          description: "Its decisions are based on old data. A worker that cannot read the journal for 30 s suspends its run."

      - alert: HistoryLag
        expr: trainyard_history_lag > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} records are not yet in the run history"
          description: "Live charts are not affected, but the history is late."

      - alert: TelemetryLost
        expr: sum by (node) (increase(trainyard_telemetry_lost_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} dropped metrics or log lines"
          description: "Kafka did not accept them in time. Runs are not affected, but their charts have gaps."

  - name: watching
    rules:
      - alert: ExporterDown
        expr: up{job=~"kafka-exporter|redis-exporter|cadvisor"} == 0
        for: 5m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.job }} does not answer"
          description: "The metrics that only this exporter provides are missing."
