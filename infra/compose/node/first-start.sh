#!/bin/bash
# Creates the secrets at the first start and gives each service a copy. Runs as root and exits.
#   /secrets  folder on the host with the secrets and cluster.json, owned as the folder is
#   /node, /services, /grafana  volumes from which the containers read their copies
#   /gateway  volume with the key, the settings and the joined computers of a shared cluster
set -euo pipefail
umask 077
owner=$(stat -c %u:%g /secrets)

place() { # place FILE: writes standard input to FILE atomically; only its owner can read it
  cat >"/secrets/$1.new"
  chown "$owner" "/secrets/$1.new"
  mv "/secrets/$1.new" "/secrets/$1"
}
give() { # give USER FILE: writes standard input to FILE, which only USER can read
  install -m 0600 -o "$1" /dev/stdin "$2"
}
random() { head -c 32 /dev/urandom | base64 | tr '+/' '-_' | tr -d '=\n'; echo; }
list() { # list PREFIX PORT...: prints a JSON array of addresses
  local prefix=$1 out=
  shift
  for port in "$@"; do out="$out${out:+, }\"$prefix$port\""; done
  echo "[$out]"
}

[ -s /secrets/token ] || random | place token
[ -s /secrets/service-password ] || random | place service-password
[ -s /secrets/grafana-password ] || random | place grafana-password
printf 'Authorization: Bearer %s\n' "$(cat /secrets/token)" | place auth-header

password=$(cat /secrets/service-password)
login="org.apache.kafka.common.security.plain.PlainLoginModule required username=\"trainyard\" password=\"$password\""
place kafka-client.properties <<EOT
security.protocol=SASL_PLAINTEXT
sasl.mechanism=PLAIN
sasl.jaas.config=$login;
EOT

# The command line and the control center read the addresses from this file, as they do for a local cluster.
place cluster.json <<JSON
{
  "format": 1,
  "master": "http://127.0.0.1:$MASTER_PORT",
  "workers": $(list http://127.0.0.1: "$WORKER_1_PORT" "$WORKER_2_PORT"),
  "kafka": $(list 127.0.0.1: "$KAFKA_1_PORT" "$KAFKA_2_PORT" "$KAFKA_3_PORT"),
  "cassandra": $(list 127.0.0.1: "$CASSANDRA_1_PORT" "$CASSANDRA_2_PORT"),
  "redis": "redis://127.0.0.1:$REDIS_PORT",
  "topology": "compose"
}
JSON

# docker-compose.yml or the image sets these users.
nodes=10001 proxy=10001 redis=10001 kafka=1000 cassandra=999 grafana=472
give $nodes /node/token </secrets/token
give $nodes /node/service-password </secrets/service-password
give $nodes /node/kafka-client.properties </secrets/kafka-client.properties
give $grafana /grafana/password </secrets/grafana-password
give $proxy /services/proxy-users <<<"trainyard:{PLAIN}$password"
give $kafka /services/kafka-jaas.conf <<<"KafkaServer { $login user_trainyard=\"$password\"; };"
give $cassandra /services/cassandra-password </secrets/service-password
install -m 0444 /opt/trainyard/lib/cassandra-*.jar /services/cassandra-login.jar
# Only the commands that the nodes and the exporter send, as in a local cluster.
give $redis /services/redis-users.acl <<EOT
user default off
user trainyard on >$password ~* -@all +hello +auth +ping +get +set +exists +unlink +expire +pexpire +rpush +lpop +blpop +info +config|get +client|setname
EOT
# Some versions of the exporter look for the address with the user, others without.
give $redis /services/redis-exporter.json <<EOT
{"redis://trainyard@redis:6379": "$password", "redis://redis:6379": "$password"}
EOT

/opt/trainyard/bin/sharing.sh /secrets /gateway $nodes
