# Three Cassandra nodes on different hosts, for the operator cass-operator.
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata:
  name: dc1
spec:
  clusterName: trainyard
  serverType: cassandra
  serverVersion: 5.0.6
  size: 3
  superuserSecretName: trainyard-login
  # Only the operator and other Cassandra nodes reach the management API: see the NetworkPolicy below.
  managementApiAuth: {insecure: {}}
  # The operator's own settings do not meet the pod security level "restricted". It fills in the rest of each container.
  podTemplateSpec:
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: server-config-init-base
          securityContext: &restricted
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
        - {name: server-config-init, securityContext: *restricted}
      containers:
        - {name: cassandra, securityContext: *restricted}
        - {name: server-system-logger, securityContext: *restricted}
  storageConfig:
    cassandraDataVolumeClaimSpec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 50Gi}}
  resources:
    requests: {cpu: 500m, memory: 3Gi}
    limits: {memory: 3Gi}
  config:
    jvm-server-options:
      initial_heap_size: 1G
      max_heap_size: 1G
      # Otherwise there would be one replica of the password.
      additional-jvm-opts: ["-Dcassandra.system_distributed_replication=dc1:3"]
    # docs/Cassandra.md explains these settings.
    cassandra-yaml:
      authenticator: PasswordAuthenticator
      authorizer: CassandraAuthorizer
      role_manager: CassandraRoleManager
      num_tokens: 16
      commitlog_sync: batch
      commitlog_sync_period: 0ms
      native_transport_max_request_data_in_flight: 64MiB
      native_transport_max_request_data_in_flight_per_ip: 64MiB
      # Memtables on the heap would stay there after their flush: docs/Cassandra.md.
      memtable_allocation_type: offheap_objects
      read_thresholds_enabled: true
      local_read_size_fail_threshold: 48MiB
      coordinator_read_size_fail_threshold: 48MiB
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cassandra
spec:
  podSelector: {matchLabels: {cassandra.datastax.com/cluster: trainyard}}
  policyTypes: [Ingress]
  ingress:
    - from: [podSelector: {matchLabels: {app.kubernetes.io/name: trainyard}}]
      ports: [{port: 9042}]
    - from: [podSelector: {matchLabels: {cassandra.datastax.com/cluster: trainyard}}]
    - from: [podSelector: {matchLabels: {app.kubernetes.io/name: cass-operator}}]
      ports: [{port: 8080}]
