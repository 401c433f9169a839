# The whole cluster with its monitoring: run `docker-compose up --build` here or in the project's root folder. Works
# with Compose 1.29 and later. All ports but that of a shared cluster's gateway are published on 127.0.0.1 only, and a
# variable changes each of them. See docs/operate/compose.md.
#
# Other users of the host can reach what is on the network `default`, so only services that ask for a login are there:
# the master, which downloads datasets, Grafana, which sends alerts, and the proxy and the gateway, which publish ports.

x-service: &service
  restart: unless-stopped
  networks: [inside]
  logging: &logging
    driver: json-file
    options: {max-size: 10m, max-file: "3"}

x-node: &node
  <<: *service
  # The service first-start builds this image for all nodes. In a public registry, the name could be anybody's.
  image: trainyard/node:dev
  pull_policy: never
  stop_grace_period: 40s
  # Without it, Docker asks the DNS servers of the host for the name of a stopped service, and the node would send the
  # password to the address in their answer.
  dns_opt: &no-foreign-names ["ndots:1"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-node-environment: &node-environment
  TRAINYARD_HTTP_HOST: 0.0.0.0
  TRAINYARD_HTTP_EXPOSURE: container
  TRAINYARD_HTTP_CURL_HEADER_FILE: ${SECRETS_DIR:-infra/compose/secrets}/auth-header
  TRAINYARD_KAFKA_BOOTSTRAP: kafka-1:19093,kafka-2:19093,kafka-3:19093
  TRAINYARD_KAFKA_CLUSTER_ID: VHJhaW55YXJkS1JhZnQwMQ
  TRAINYARD_KAFKA_CONFIG_FILE: /run/trainyard/kafka-client.properties
  TRAINYARD_CASSANDRA_CONTACT_POINTS: cassandra-1:9042,cassandra-2:9142
  TRAINYARD_CASSANDRA_DATACENTER: dc1
  TRAINYARD_CASSANDRA_REPLICATION_FACTOR: "2"
  # node.sh adds the login for Cassandra and Redis.
  TRAINYARD_REDIS_URI: redis://redis:6379
  TRAINYARD_MASTER_URLS: http://master:5000
  TRAINYARD_HOME: /var/lib/trainyard
  TRAINYARD_TOKEN_FILE: /run/trainyard/token
  # All containers compute on the same cores.
  TRAINYARD_THREADS_FILE: /var/lib/trainyard-threads/threads
  TRAINYARD_COMPUTER: containers
  # Optional settings of the user. Empty values count as not set.
  TRAINYARD_MNIST_MIRRORS: ${TRAINYARD_MNIST_MIRRORS:-}
  TRAINYARD_WORKER_HELD_BYTES: ${TRAINYARD_WORKER_HELD_BYTES:-}
  TRAINYARD_WORKER_WINDOW_CHUNKS: ${TRAINYARD_WORKER_WINDOW_CHUNKS:-}
  TRAINYARD_THREADS: ${TRAINYARD_THREADS:-}
  NODE_JAVA_OPTS: ${NODE_JAVA_OPTS:-}

x-worker: &worker
  <<: *node
  command: ["--role", "worker"]
  mem_limit: 3g
  depends_on: &worker-depends
    master: {condition: service_healthy}

x-kafka: &kafka
  <<: *service
  image: apache/kafka:4.4.0
  # 1000 is the image's user and owns the data. With another group, the user 1000 of the host cannot read the memory
  # and the files of the process.
  user: "1000:10001"
  mem_limit: 768m
  stop_grace_period: 15s
  healthcheck:
    # The listeners open once the broker knows its controller. A deeper check would start a JVM each time.
    test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/19092 && </dev/tcp/127.0.0.1/9092"]
    interval: 3s
    timeout: 10s
    start_period: 300s
    retries: 10
  depends_on: &after-first-start
    first-start: {condition: service_completed_successfully}

x-kafka-environment: &kafka-environment
  CLUSTER_ID: VHJhaW55YXJkS1JhZnQwMQ
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:29093,2@kafka-2:29093,3@kafka-3:29093
  # NODES is for master and workers, and OUTSIDE for the host, because their clients reach the brokers by different
  # names. Both need the password: the master gives its own settings to control centers. INSIDE is for brokers, Kafdrop
  # and the exporter.
  KAFKA_LISTENERS: INSIDE://:19092,NODES://:19093,OUTSIDE://:9092,CONTROLLER://:29093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,NODES:SASL_PLAINTEXT,OUTSIDE:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
  KAFKA_OPTS: -Djava.security.auth.login.config=/run/trainyard/kafka-jaas.conf
  KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 8
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
  KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: 4
  KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 2
  KAFKA_SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS: 4
  KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: "false"
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  # The default size does not fit into this heap.
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: 8388608
  KAFKA_LOG_SEGMENT_BYTES: 67108864
  # The cluster detects a dead broker within three seconds.
  KAFKA_BROKER_SESSION_TIMEOUT_MS: 3000
  KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: 500
  # By default a broker gives up after one minute, but the first start on a busy computer takes longer.
  KAFKA_INITIAL_BROKER_REGISTRATION_TIMEOUT_MS: 300000
  KAFKA_CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS: 1000
  KAFKA_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS: 2000
  KAFKA_NUM_NETWORK_THREADS: 2
  KAFKA_NUM_IO_THREADS: 4
  KAFKA_HEAP_OPTS: -Xms128m -Xmx320m

x-cassandra: &cassandra
  <<: *service
  image: cassandra:5.0.9
  mem_limit: 1536m
  stop_grace_period: 20s
  healthcheck:
    # The client port opens once the node has joined the ring. The answer to STARTUP is AUTHENTICATE (3) if clients need
    # a password. Cassandra ignores misspelled settings, so it could also start without one.
    test:
      - CMD
      - bash
      - -c
      - >-
        exec 3<>/dev/tcp/127.0.0.1/$${CQL_PORT:-9042} &&
        printf '\4\0\0\0\1\0\0\0\26\0\1\0\13CQL_VERSION\0\0053.0.0' >&3 &&
        [ "$$(head -c 5 <&3 | tail -c 1 | od -An -tu1)" -eq 3 ]
    interval: 5s
    timeout: 10s
    start_period: 600s
    retries: 10
  depends_on: *after-first-start

x-cassandra-environment: &cassandra-environment
  CASSANDRA_CLUSTER_NAME: trainyard
  CASSANDRA_SEEDS: cassandra-1
  CASSANDRA_DC: dc1
  CASSANDRA_RACK: rack1
  CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
  CASSANDRA_NUM_TOKENS: 16
  MAX_HEAP_SIZE: 512M
  HEAP_NEWSIZE: 128M
  EXTRA_CLASSPATH: /run/trainyard/cassandra-login.jar
  # Pages of blobs are several MiB, and without the two *_in_flight settings this small heap refuses messages above
  # 10 MB. The thresholds make a query that reads too much fail instead of the node. A small ring needs less delay.
  # With batch, a write counts only when it is on disk; Cassandra then refuses the sync period of its own file.
  # Memtables on the heap would stay there after their flush: docs/Cassandra.md.
  JVM_EXTRA_OPTS: >-
    -Dcassandra.ring_delay_ms=5000
    -Dcassandra.skip_wait_for_gossip_to_settle=0
    -Dcassandra.config.allow_system_properties=true
    -Dcassandra.settings.authenticator.class_name=io.trainyard.cassandra.PasswordFileAuthenticator
    -Dtrainyard.password-file=/run/trainyard/cassandra-password
    -Dcassandra.settings.commitlog_sync=batch
    -Dcassandra.settings.commitlog_sync_period=0ms
    -Dcassandra.settings.native_transport_max_request_data_in_flight=64MiB
    -Dcassandra.settings.native_transport_max_request_data_in_flight_per_ip=64MiB
    -Dcassandra.settings.read_thresholds_enabled=true
    -Dcassandra.settings.local_read_size_fail_threshold=48MiB
    -Dcassandra.settings.coordinator_read_size_fail_threshold=48MiB
    -Dcassandra.settings.memtable_allocation_type=offheap_objects
    -Dcassandra.settings.memtable_heap_space=32MiB
    -Dcassandra.settings.memtable_offheap_space=96MiB
    -Dcassandra.settings.write_request_timeout=2000ms
    -Dcassandra.settings.read_request_timeout=5000ms

services:
  # Builds the image of all nodes and creates secrets/ at the first start. Then it exits.
  first-start:
    image: trainyard/node:dev
    pull_policy: build
    build:
      context: ../..
      dockerfile: infra/compose/node/Dockerfile
    logging: *logging
    restart: "no"
    user: "0:0"
    network_mode: none
    entrypoint: ["/opt/trainyard/bin/first-start.sh"]
    command: []
    healthcheck: {disable: true}
    environment:
      CLUSTER_ID: VHJhaW55YXJkS1JhZnQwMQ
      MASTER_PORT: ${MASTER_PORT:-5000}
      WORKER_1_PORT: ${WORKER_1_PORT:-8000}
      WORKER_2_PORT: ${WORKER_2_PORT:-9001}
      KAFKA_1_PORT: ${KAFKA_1_PORT:-9092}
      KAFKA_2_PORT: ${KAFKA_2_PORT:-9093}
      KAFKA_3_PORT: ${KAFKA_3_PORT:-9094}
      CASSANDRA_1_PORT: ${CASSANDRA_1_PORT:-9042}
      CASSANDRA_2_PORT: ${CASSANDRA_2_PORT:-9142}
      REDIS_PORT: ${REDIS_PORT:-6379}
    volumes:
      - ${SECRETS_DIR:-./secrets}:/secrets
      - node-secrets:/node
      - service-secrets:/services
      - grafana-secrets:/grafana
      - gateway:/gateway

  kafka-1:
    <<: *kafka
    hostname: kafka-1
    labels: {trainyard.address: "127.0.0.1:${KAFKA_1_PORT:-9092}"}
    environment:
      <<: *kafka-environment
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: "INSIDE://kafka-1:19092,NODES://kafka-1:19093,OUTSIDE://127.0.0.1:${KAFKA_1_PORT:-9092}"
    volumes: ["kafka-1:/var/lib/kafka/data", "service-secrets:/run/trainyard:ro"]

  kafka-2:
    <<: *kafka
    hostname: kafka-2
    labels: {trainyard.address: "127.0.0.1:${KAFKA_2_PORT:-9093}"}
    environment:
      <<: *kafka-environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: "INSIDE://kafka-2:19092,NODES://kafka-2:19093,OUTSIDE://127.0.0.1:${KAFKA_2_PORT:-9093}"
    volumes: ["kafka-2:/var/lib/kafka/data", "service-secrets:/run/trainyard:ro"]

  kafka-3:
    <<: *kafka
    hostname: kafka-3
    labels: {trainyard.address: "127.0.0.1:${KAFKA_3_PORT:-9094}"}
    environment:
      <<: *kafka-environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: "INSIDE://kafka-3:19092,NODES://kafka-3:19093,OUTSIDE://127.0.0.1:${KAFKA_3_PORT:-9094}"
    volumes: ["kafka-3:/var/lib/kafka/data", "service-secrets:/run/trainyard:ro"]

  cassandra-1:
    <<: *cassandra
    hostname: cassandra-1
    labels: {trainyard.address: "127.0.0.1:${CASSANDRA_1_PORT:-9042}"}
    environment: *cassandra-environment
    volumes: ["cassandra-1:/var/lib/cassandra", "service-secrets:/run/trainyard:ro"]

  cassandra-2:
    <<: *cassandra
    hostname: cassandra-2
    labels: {trainyard.address: "127.0.0.1:${CASSANDRA_2_PORT:-9142}"}
    environment:
      <<: *cassandra-environment
      # The workers of a joined computer tell the two nodes apart by their ports.
      CQL_PORT: 9142
      JVM_OPTS: -Dcassandra.native_transport_port=9142
    volumes: ["cassandra-2:/var/lib/cassandra", "service-secrets:/run/trainyard:ro"]
    depends_on:
      <<: *after-first-start
      cassandra-1: {condition: service_healthy}

  redis:
    <<: *service
    image: redis:8.8-alpine
    user: "10001:10001"
    mem_limit: 768m
    command:
      ["redis-server", "--aclfile", "/run/trainyard/redis-users.acl", "--save", "", "--appendonly", "no",
       "--maxmemory", "512mb", "--maxmemory-policy", "allkeys-lru"]
    labels: {trainyard.address: "127.0.0.1:${REDIS_PORT:-6379}"}
    volumes: ["service-secrets:/run/trainyard:ro"]
    healthcheck:
      # Succeeds with any answer, also with the one that a password is needed.
      test: ["CMD", "redis-cli", "ping"]
      interval: 3s
      timeout: 3s
      retries: 10
    depends_on: *after-first-start

  master:
    <<: *node
    hostname: master
    networks: [inside, default]
    command: ["--role", "master"]
    mem_limit: 1536m
    labels: {trainyard.address: "127.0.0.1:${MASTER_PORT:-5000}"}
    environment:
      <<: *node-environment
      TRAINYARD_NODE_ID: master
      TRAINYARD_HTTP_PORT: "5000"
      TRAINYARD_HTTP_ALLOWED_HOSTS: master
      TRAINYARD_KAFKA_ADVERTISED: "127.0.0.1:${KAFKA_1_PORT:-9092},127.0.0.1:${KAFKA_2_PORT:-9093},127.0.0.1:${KAFKA_3_PORT:-9094}"
      TRAINYARD_MNIST_DIR: /mnist
      TRAINYARD_WEIGHTS_DIR: /weights
      # For downloads. Without a value, a variable comes from the user's environment, if it is set there.
      HF_ENDPOINT:
      HF_TOKEN:
      HTTPS_PROXY:
      HTTP_PROXY:
      NO_PROXY:
      https_proxy:
      http_proxy:
      no_proxy:
    volumes:
      - master:/var/lib/trainyard
      - threads:/var/lib/trainyard-threads
      - node-secrets:/run/trainyard:ro
      - ${TRAINYARD_MNIST_DIR:-./mnist}:/mnist:ro
      # Compose needs a default that exists.
      - ${TRAINYARD_WEIGHTS_DIR:-./mnist}:/weights:ro
    depends_on:
      first-start: {condition: service_completed_successfully}
      kafka-1: {condition: service_healthy}
      kafka-2: {condition: service_healthy}
      kafka-3: {condition: service_healthy}
      cassandra-1: {condition: service_healthy}
      cassandra-2: {condition: service_healthy}
      redis: {condition: service_healthy}

  worker-1:
    <<: *worker
    hostname: worker-1
    labels: {trainyard.address: "127.0.0.1:${WORKER_1_PORT:-8000}"}
    environment:
      <<: *node-environment
      TRAINYARD_NODE_ID: worker-1
      TRAINYARD_HTTP_PORT: "8000"
      TRAINYARD_HTTP_ALLOWED_HOSTS: worker-1
      TRAINYARD_HTTP_ADVERTISED_URL: http://127.0.0.1:${WORKER_1_PORT:-8000}
    volumes:
      - worker-1:/var/lib/trainyard
      - threads:/var/lib/trainyard-threads
      - node-secrets:/run/trainyard:ro

  worker-2:
    <<: *worker
    hostname: worker-2
    labels: {trainyard.address: "127.0.0.1:${WORKER_2_PORT:-9001}"}
    environment:
      <<: *node-environment
      TRAINYARD_NODE_ID: worker-2
      TRAINYARD_HTTP_PORT: "9001"
      TRAINYARD_HTTP_ALLOWED_HOSTS: worker-2
      TRAINYARD_HTTP_ADVERTISED_URL: http://127.0.0.1:${WORKER_2_PORT:-9001}
    volumes:
      - worker-2:/var/lib/trainyard
      - threads:/var/lib/trainyard-threads
      - node-secrets:/run/trainyard:ro

  # More workers: docker-compose --profile more up --detach --scale worker=N
  worker:
    <<: *worker
    profiles: [more]
    environment:
      <<: *node-environment
      TRAINYARD_HTTP_PORT: "8000"
      TRAINYARD_HTTP_ALLOWED_HOSTS: worker
    volumes: ["threads:/var/lib/trainyard-threads", "node-secrets:/run/trainyard:ro"]

  # The one port for other computers. `trainyard invite` and `trainyard up --compose --share` create its key and start it.
  gateway:
    <<: *node
    profiles: [share]
    networks: [inside, default]
    # Each joined computer needs about 70 threads and 12 MB.
    mem_limit: 1g
    entrypoint:
      ["java", "-Xms16m", "-Xmx256m", "-Xss256k", "-XX:MaxDirectMemorySize=128m", "-XX:+UseSerialGC",
       "-XX:+ExitOnOutOfMemoryError", "-Dsun.net.inetaddr.ttl=5", "-Dlogback.configurationFile=supervisor-logback.xml",
       "-cp", "/opt/trainyard/lib/*", "io.trainyard.localcluster.sharing.GatewayMain", "/var/lib/trainyard/config.json"]
    command: []
    labels: {trainyard.address: "0.0.0.0:${GATEWAY_PORT:-7443}"}
    ports: ["${GATEWAY_PORT:-7443}:7443"]
    # As TRAINYARD_COMPUTER of the nodes, so that no joined computer gets this name.
    hostname: containers
    volumes: ["gateway:/var/lib/trainyard"]
    healthcheck:
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/7443"]
      interval: 3s
      timeout: 3s
      start_period: 60s
      retries: 10
    depends_on:
      <<: *after-first-start
      master: {condition: service_healthy}

  # Runs only on request, while the cluster is stopped. docs/operate/compose.md has the commands.
  backup:
    # Has GNU tar, and needs no build on a new computer.
    image: cassandra:5.0.9
    profiles: [backup]
    entrypoint: ["bash", "/backup.sh"]
    working_dir: /volumes
    # To see whether the cluster runs.
    networks: [inside]
    dns_opt: *no-foreign-names
    # A log would hold a copy of the output, with the secrets.
    logging: {driver: none}
    volumes:
      - ./backup.sh:/backup.sh:ro
      - ${SECRETS_DIR:-./secrets}:/secrets
      - kafka-1:/volumes/kafka-1
      - kafka-2:/volumes/kafka-2
      - kafka-3:/volumes/kafka-3
      - cassandra-1:/volumes/cassandra-1
      - cassandra-2:/volumes/cassandra-2
      - master:/volumes/master
      - worker-1:/volumes/worker-1
      - worker-2:/volumes/worker-2
      - gateway:/volumes/gateway
      - prometheus:/volumes/prometheus
      - grafana:/volumes/grafana

  kafdrop:
    <<: *service
    image: obsidiandynamics/kafdrop:4.2.0
    mem_limit: 384m
    labels: {trainyard.address: "127.0.0.1:${KAFDROP_PORT:-9000}"}
    environment:
      KAFKA_BROKERCONNECT: kafka-1:19092,kafka-2:19092,kafka-3:19092
      SERVER_PORT: 9000
      JVM_OPTS: -Xms32M -Xmx128M
      # Read-only, because the nodes manage the topics and trust the journal. Before 4.2.0, it always sends messages.
      CMD_ARGS: --topic.deleteEnabled=false --topic.createEnabled=false --message.sendEnabled=false
    healthcheck:
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/9000"]
      interval: 10s
      timeout: 3s
      start_period: 60s
      retries: 5
    depends_on: &after-kafka
      kafka-1: {condition: service_healthy}
      kafka-2: {condition: service_healthy}
      kafka-3: {condition: service_healthy}

  kafka-exporter:
    <<: *service
    image: danielqsj/kafka-exporter:v1.9.0
    mem_limit: 128m
    labels: {trainyard.address: "127.0.0.1:${KAFKA_EXPORTER_PORT:-9308}"}
    # The search for the name of a stopped broker would take longer than Prometheus waits.
    dns_opt: *no-foreign-names
    # Kafka 4 no longer supports the exporter's default protocol version.
    command:
      - --kafka.server=kafka-1:19092
      - --kafka.server=kafka-2:19092
      - --kafka.server=kafka-3:19092
      - --kafka.version=3.6.0
    healthcheck:
      # Docker can give its proxy to every container, and the wget of BusyBox ignores no_proxy. So all checks have -Y off.
      test: ["CMD", "wget", "-Y", "off", "-q", "-O", "/dev/null", "http://127.0.0.1:9308/"]
      interval: 10s
      timeout: 3s
      retries: 5
    depends_on: *after-kafka

  # The image has no program for a health check. Prometheus raises an alert when the exporter does not answer.
  redis-exporter:
    <<: *service
    image: oliver006/redis_exporter:v1.91.1
    user: "10001:10001"
    mem_limit: 64m
    labels: {trainyard.address: "127.0.0.1:${REDIS_EXPORTER_PORT:-9121}"}
    # Without these two, it waits for a Redis that is gone longer than Prometheus waits, and RedisDown never fires.
    dns_opt: *no-foreign-names
    environment:
      REDIS_EXPORTER_CONNECTION_TIMEOUT: 3s
      REDIS_ADDR: redis://redis:6379
      REDIS_USER: trainyard
      REDIS_PASSWORD_FILE: /run/trainyard/redis-exporter.json
    volumes: ["service-secrets:/run/trainyard:ro"]
    depends_on:
      redis: {condition: service_healthy}

  # Reads the host's data on containers. All its mounts are read-only. It finds Docker's folder below /rootfs; a mount of
  # /var/lib/docker would fail where Docker has another one, as that of snap does.
  cadvisor:
    <<: *service
    image: ghcr.io/google/cadvisor:v0.60.5
    mem_limit: 256m
    labels: {trainyard.address: "127.0.0.1:${CADVISOR_PORT:-8080}"}
    command:
      - --docker_only=true
      - --housekeeping_interval=15s
      - --store_container_labels=false
      - --whitelisted_container_labels=com.docker.compose.service
    volumes:
      - /:/rootfs:ro
      # Docker Desktop passes its socket on only under this name, and cannot add it to a read-only /var/run.
      - /var/run/docker.sock:/var/run/docker.sock:ro
      # For images that containerd stores. Where its socket is missing, a mount of that would create a folder of its
      # name, which Docker would take for a running containerd at its next start.
      - /run/containerd:/run/containerd:ro
      - /sys:/sys:ro
    healthcheck:
      test: ["CMD", "wget", "-Y", "off", "-q", "-O", "/dev/null", "http://127.0.0.1:8080/healthz"]
      interval: 10s
      timeout: 3s
      start_period: 20s
      retries: 5

  prometheus:
    <<: *service
    image: prom/prometheus:v3.13.3
    mem_limit: 768m
    labels: {trainyard.address: "127.0.0.1:${PROMETHEUS_PORT:-9090}"}
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
      - --storage.tsdb.retention.size=4GB
    volumes:
      - ../monitoring/prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
    healthcheck:
      test: ["CMD", "wget", "-Y", "off", "-q", "-O", "/dev/null", "http://127.0.0.1:9090/-/ready"]
      interval: 5s
      timeout: 3s
      retries: 10

  grafana:
    <<: *service
    # 13.1.2 leaks memory while dashboards refresh.
    image: grafana/grafana:13.1.5
    mem_limit: 1g
    networks: [inside, default]
    labels: {trainyard.address: "127.0.0.1:${GRAFANA_PORT:-3000}"}
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/trainyard/password
      GF_USERS_ALLOW_SIGN_UP: "false"
      # They would need no login.
      GF_METRICS_ENABLED: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/trainyard/dashboards/training.json
      # Alerts go to a webhook, or by mail if a mail server is set. Without both, only Grafana shows them.
      TRAINYARD_ALERT_WEBHOOK: ${TRAINYARD_ALERT_WEBHOOK:-http://127.0.0.1:9/no-webhook-is-set}
      TRAINYARD_ALERT_EMAIL: ${TRAINYARD_ALERT_EMAIL:-nobody@example.org}
      GF_SMTP_ENABLED: ${GF_SMTP_ENABLED:-false}
      GF_SMTP_HOST: ${GF_SMTP_HOST:-localhost:25}
      GF_SMTP_USER: ${GF_SMTP_USER:-}
      GF_SMTP_PASSWORD: ${GF_SMTP_PASSWORD:-}
      # Grafana does not start unless the domain has a dot, even without a mail server.
      GF_SMTP_FROM_ADDRESS: ${GF_SMTP_FROM_ADDRESS:-trainyard@trainyard.invalid}
    volumes:
      - ../monitoring/grafana/provisioning:/etc/grafana/provisioning:ro
      - ../monitoring/grafana/dashboards:/etc/trainyard/dashboards:ro
      - grafana-secrets:/run/trainyard:ro
      - grafana:/var/lib/grafana
    healthcheck:
      test: ["CMD", "wget", "-Y", "off", "-q", "-O", "/dev/null", "http://127.0.0.1:3000/api/health"]
      interval: 5s
      timeout: 3s
      start_period: 60s
      retries: 10
    depends_on:
      first-start: {condition: service_completed_successfully}
      prometheus: {condition: service_healthy}

  # Publishes the ports of all other services, so that they stay taken while a service restarts: otherwise, another user of the
  # host could listen there and receive the password or the token. The labels above name the addresses for
  # `trainyard status --compose`.
  proxy:
    <<: *service
    image: nginx:1.30.6-alpine
    entrypoint: ["sh", "/etc/nginx/proxy.sh"]
    stop_signal: SIGTERM
    user: "10001:10001"
    mem_limit: 128m
    networks: [inside, default]
    dns_opt: *no-foreign-names
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    read_only: true
    tmpfs: [/tmp]
    ports:
      - 127.0.0.1:${MASTER_PORT:-5000}:5000
      - 127.0.0.1:${WORKER_1_PORT:-8000}:8000
      - 127.0.0.1:${WORKER_2_PORT:-9001}:9001
      - 127.0.0.1:${GRAFANA_PORT:-3000}:3000
      - 127.0.0.1:${KAFKA_1_PORT:-9092}:9092
      - 127.0.0.1:${KAFKA_2_PORT:-9093}:9093
      - 127.0.0.1:${KAFKA_3_PORT:-9094}:9094
      - 127.0.0.1:${CASSANDRA_1_PORT:-9042}:9042
      - 127.0.0.1:${CASSANDRA_2_PORT:-9142}:9142
      - 127.0.0.1:${REDIS_PORT:-6379}:6379
      - 127.0.0.1:${PROMETHEUS_PORT:-9090}:9090
      - 127.0.0.1:${KAFDROP_PORT:-9000}:9000
      - 127.0.0.1:${REDIS_EXPORTER_PORT:-9121}:9121
      - 127.0.0.1:${KAFKA_EXPORTER_PORT:-9308}:9308
      - 127.0.0.1:${CADVISOR_PORT:-8080}:8080
    volumes:
      - ./proxy/nginx.conf:/etc/nginx/nginx.conf:ro
      - ./proxy/proxy.sh:/etc/nginx/proxy.sh:ro
      - service-secrets:/run/trainyard:ro
    healthcheck:
      # Succeeds with the answer that a password is needed.
      test: ["CMD-SHELL", "wget -Y off -O /dev/null http://127.0.0.1:9090/ 2>&1 | grep -q ' 401 '"]
      interval: 10s
      timeout: 3s
      retries: 5
    depends_on: *after-first-start

networks:
  # The host has no address here, so none of its users can open a connection to a container.
  inside:
    internal: true
    enable_ipv6: false
    driver_opts: {com.docker.network.bridge.inhibit_ipv4: "true"}

volumes:
  node-secrets:
  service-secrets:
  grafana-secrets:
  kafka-1:
  kafka-2:
  kafka-3:
  cassandra-1:
  cassandra-2:
  master:
  worker-1:
  worker-2:
  gateway:
  threads:
  prometheus:
  grafana:
