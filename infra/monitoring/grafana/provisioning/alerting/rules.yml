# Generated from ../../../prometheus/alerts.yml by GrafanaAlertConverterTest; do not edit
apiVersion: 1
groups:
- orgId: 1
  name: "nodes"
  folder: "Trainyard"
  interval: "30s"
  rules:
  - uid: "trainyard-nodedown"
    title: "NodeDown"
    condition: "fires"
    for: "1m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "critical"
    annotations:
      summary: "{{ $labels.node }} does not answer"
      description: "A worker's run continues on another worker from its last checkpoint. Without the master, running runs continue and new ones wait."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "up{job=~\"master|worker\"} == 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-workerlost"
    title: "WorkerLost"
    condition: "fires"
    for: "0s"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "A worker was lost while it trained a run ({{ $labels.reason }})"
      description: "The run continues on another worker from its last checkpoint. After three losses without a new checkpoint, it ends as FAILED."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "sum by (reason) (increase(trainyard_losses_total{reason=~\"process_ended|unheard|restarted|stalled\"}[5m])) > 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-noworkers"
    title: "NoWorkers"
    condition: "fires"
    for: "1m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "critical"
    annotations:
      summary: "The master receives no heartbeat from any worker"
      description: "Submitted runs wait in the queue."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "trainyard_workers == 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-degraded"
    title: "Degraded"
    condition: "fires"
    for: "2m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "{{ $labels.node }} is DEGRADED"
      description: "A service is missing that the node can do without for a while; /health names it."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "trainyard_health_state == 1"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-down"
    title: "Down"
    condition: "fires"
    for: "30s"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "critical"
    annotations:
      summary: "{{ $labels.node }} is DOWN"
      description: "A service is missing that the node needs; /health names it."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "trainyard_health_state == 2"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-runsfail"
    title: "RunsFail"
    condition: "fires"
    for: "0s"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "Runs have failed"
      description: "`trainyard runs --state failed` lists them, `trainyard show RUN` says why."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "sum(increase(trainyard_attempts_total{outcome=\"failed\"}[15m])) > 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
- orgId: 1
  name: "resources"
  folder: "Trainyard"
  interval: "30s"
  rules:
  - uid: "trainyard-cpubusy"
    title: "CpuBusy"
    condition: "fires"
    for: "15m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "info"
    annotations:
      summary: "The computer of {{ $labels.node }} uses all its processors"
      description: "Training uses all the processor time that it can get. More workers on this computer do not make runs faster."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "max by (node) (system_cpu_usage{job=~\"master|worker\"}) > 0.95"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-mastercpuhigh"
    title: "MasterCpuHigh"
    condition: "fires"
    for: "5m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "The master uses most of a processor"
      description: "The master only coordinates. Dispatch and answers will be slow."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "process_cpu_usage{job=\"master\"} * system_cpu_count{job=\"master\"} > 0.8"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-heapfull"
    title: "HeapFull"
    condition: "fires"
    for: "5m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "The heap of {{ $labels.node }} is nearly full"
      description: "A process that runs out of heap exits and is restarted."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "sum by (node) (jvm_memory_used_bytes{area=\"heap\"}) / sum by (node) (jvm_memory_max_bytes{area=\"heap\"} > 0) > 0.95"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-containermemoryhigh"
    title: "ContainerMemoryHigh"
    condition: "fires"
    for: "5m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "{{ $labels.name }} is near its memory limit"
      description: "At the limit, the kernel kills its process."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "container_memory_working_set_bytes{container_label_com_docker_compose_service!=\"\"} / (container_spec_memory_limit_bytes{container_label_com_docker_compose_service!=\"\"} > 0) > 0.95"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-disklow"
    title: "DiskLow"
    condition: "fires"
    for: "1m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "critical"
    annotations:
      summary: "The computer of {{ $labels.node }} has less than 5 GB of free disk space"
      description: "Below 2 GB, no new dataset is accepted. A Kafka broker without free disk space exits."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "min by (node) (disk_free_bytes) < 5e9"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
- orgId: 1
  name: "data"
  folder: "Trainyard"
  interval: "30s"
  rules:
  - uid: "trainyard-blobsunderreplicated"
    title: "BlobsUnderReplicated"
    condition: "fires"
    for: "5m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "{{ $values.query.Value }} blobs or datasets have only one copy"
      description: "They were written while a Cassandra node was down. They are copied once it is back."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "trainyard_blobs_under_replicated > 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-cassandradegraded"
    title: "CassandraDegraded"
    condition: "fires"
    for: "1m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "Only one Cassandra node answers requests from {{ $labels.node }}"
      description: "Reads and writes continue with one copy."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "sum by (node) (increase(trainyard_degraded_operations_total[5m])) > 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-blobslost"
    title: "BlobsLost"
    condition: "fires"
    for: "0s"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "critical"
    annotations:
      summary: "Damaged blobs have no intact copy"
      description: "Runs that need them fail and name them. Store the dataset again."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "sum(trainyard_blobs_lost) > 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-redisdown"
    title: "RedisDown"
    condition: "fires"
    for: "1m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "Redis does not answer"
      description: "Workers read from Cassandra instead, so loading takes longer."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "redis_up == 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
- orgId: 1
  name: "kafka"
  folder: "Trainyard"
  interval: "30s"
  rules:
  - uid: "trainyard-kafkabrokersmissing"
    title: "KafkaBrokersMissing"
    condition: "fires"
    for: "1m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "critical"
    annotations:
      summary: "Only {{ $values.query.Value }} of 3 Kafka brokers are available"
      description: "With two brokers, everything works. With one, no new records are accepted."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "((count(count_values(\"broker\", kafka_topic_partition_leader and kafka_topic_partition_current_offset)) or vector(0)) and on () (kafka_topic_partition_replicas unless kafka_topic_partition_current_offset) or min(kafka_brokers)) < 3"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-kafkaunderreplicated"
    title: "KafkaUnderReplicated"
    condition: "fires"
    for: "2m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "{{ $values.query.Value }} partitions of {{ $labels.topic }} lack a replica"
      description: "A broker is down or still catching up."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "sum by (topic) (kafka_topic_partition_under_replicated_partition) > 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-kafkaconsumerlag"
    title: "KafkaConsumerLag"
    condition: "fires"
    for: "10m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "{{ $values.query.Value }} tasks are in partitions that no worker reads"
      description: "Their runs were dispatched again. Check the workers' logs."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "sum by (topic) ( (kafka_consumergroup_lag{consumergroup=\"trainyard.workers\"} >= 0) or on (topic, partition) (kafka_topic_partition_current_offset{topic=\"trainyard.tasks\"} - kafka_topic_partition_oldest_offset) ) > 5 and on () kafka_consumergroup_members{consumergroup=\"trainyard.workers\"}"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-journallag"
    title: "JournalLag"
    condition: "fires"
    for: "1m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "{{ $labels.node }} is {{ $values.query.Value }} records behind the journal"
      description: "Its decisions are based on old data. A worker that cannot read the journal for 30 s suspends its run."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "trainyard_journal_lag > 100"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-historylag"
    title: "HistoryLag"
    condition: "fires"
    for: "5m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "{{ $values.query.Value }} records are not yet in the run history"
      description: "Live charts are not affected, but the history is late."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "trainyard_history_lag > 10000"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
  - uid: "trainyard-telemetrylost"
    title: "TelemetryLost"
    condition: "fires"
    for: "0s"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "warning"
    annotations:
      summary: "{{ $labels.node }} dropped metrics or log lines"
      description: "Kafka did not accept them in time. Runs are not affected, but their charts have gaps."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "sum by (node) (increase(trainyard_telemetry_lost_total[5m])) > 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
- orgId: 1
  name: "watching"
  folder: "Trainyard"
  interval: "30s"
  rules:
  - uid: "trainyard-exporterdown"
    title: "ExporterDown"
    condition: "fires"
    for: "5m"
    noDataState: "OK"
    execErrState: "Error"
    labels:
      severity: "info"
    annotations:
      summary: "{{ $labels.job }} does not answer"
      description: "The metrics that only this exporter provides are missing."
    data:
    - refId: "query"
      relativeTimeRange:
        from: 600
        to: 0
      datasourceUid: "trainyard-prometheus"
      model:
        refId: "query"
        expr: "up{job=~\"kafka-exporter|redis-exporter|cadvisor\"} == 0"
        instant: true
    - refId: "fires"
      datasourceUid: "__expr__"
      model:
        refId: "fires"
        type: "math"
        expression: "is_number($query)"
