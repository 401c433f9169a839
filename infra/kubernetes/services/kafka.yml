# Three Kafka brokers, for the operator Strimzi. Trainyard's master creates the topics.
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: broker
  labels: {strimzi.io/cluster: trainyard}
spec:
  replicas: 3
  roles: [controller, broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 50Gi, kraftMetadata: shared}
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
  jvmOptions: {-Xms: 512m, -Xmx: 512m}
  template:
    kafkaContainer:
      securityContext:
        runAsNonRoot: true
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
        seccompProfile: {type: RuntimeDefault}
    pod:
      # Two of three brokers must be up, so each runs on its own host if there are enough of them.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {strimzi.io/pool-name: broker}}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: trainyard
spec:
  kafka:
    listeners:
      - name: nodes
        port: 9092
        type: internal
        tls: false
        authentication: {type: scram-sha-512}
        networkPolicyPeers:
          - podSelector: {matchLabels: {app.kubernetes.io/name: trainyard}}
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      offsets.topic.num.partitions: 8
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
      transaction.state.log.num.partitions: 4
      share.coordinator.state.topic.replication.factor: 3
      share.coordinator.state.topic.min.isr: 2
      share.coordinator.state.topic.num.partitions: 4
      unclean.leader.election.enable: false
      auto.create.topics.enable: false
      group.initial.rebalance.delay.ms: 0
      # The default size does not fit into this heap.
      log.cleaner.dedupe.buffer.size: 8388608
  entityOperator:
    userOperator: {}
    template:
      userOperatorContainer:
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: trainyard
  labels: {strimzi.io/cluster: trainyard}
spec:
  authentication:
    type: scram-sha-512
    password: {valueFrom: {secretKeyRef: {name: trainyard-login, key: password}}}
