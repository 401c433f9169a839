#!/bin/bash
# Usage: sharing.sh SECRETS VOLUME USER
# Prepares the gateway's volume. The cluster is shared as long as the host's secrets have a certificate.
set -euo pipefail
umask 077
secrets=$1 volume=$2 user=$3
key=$secrets/certificate/key.p12

# The sharing has ended since the last start. When the gateway finds the mark, it revokes the tokens of people.
if [ -f "$volume/key.p12" ] && ! cmp -s "$key" "$volume/key.p12"; then
  touch "$volume/sharing-ended"
  rm -f "$volume/computers.json" "$volume/config.json" "$volume/key.p12"
fi
[ -f "$key" ] || exit 0

cp "$key" "$volume/key.p12"
touch "$volume/computers.json"
# A joined computer offers each service on the port of `services`, because the brokers and the Cassandra nodes announce
# these ports. The gateway reaches them at `routes`.
cat >"$volume/config.json" <<JSON
{
  "port": 7443,
  "clusterId": "$CLUSTER_ID",
  "servicePassword": "$(cat "$secrets/service-password")",
  "accessToken": "$(cat "$secrets/token")",
  "master": "master:5000",
  "services": {
    "kafka-1": "127.0.0.1:$KAFKA_1_PORT", "kafka-2": "127.0.0.1:$KAFKA_2_PORT", "kafka-3": "127.0.0.1:$KAFKA_3_PORT",
    "cassandra-1": "127.0.0.1:9042", "cassandra-2": "127.0.0.2:9142", "redis": "127.0.0.1:6379", "master-1": "127.0.0.1:5000"
  },
  "routes": {
    "kafka-1": "kafka-1:9092", "kafka-2": "kafka-2:9092", "kafka-3": "kafka-3:9092",
    "cassandra-1": "cassandra-1:9042", "cassandra-2": "cassandra-2:9142", "redis": "redis:6379", "master-1": "master:5000"
  },
  "sharedCluster": "/var/lib/trainyard/computers.json",
  "keyStore": "/var/lib/trainyard/key.p12",
  "sharingEnded": "/var/lib/trainyard/sharing-ended"
}
JSON
chown -R "$user" "$volume"
