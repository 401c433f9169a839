package io.trainyard.store.cluster;

import io.trainyard.store.cassandra.session.CassandraSettings;
import io.trainyard.store.kafka.KafkaClients;
import io.trainyard.store.redis.RedisSettings;
import java.util.Optional;

/**
 * How to reach the services of a cluster.
 *
 * @param kafkaClusterId Kafka's id of the only cluster that may be used; empty for any
 */
public record ClusterSettings(
    KafkaClients kafka,
    Optional<String> kafkaClusterId,
    CassandraSettings cassandra,
    RedisSettings redis) {}
