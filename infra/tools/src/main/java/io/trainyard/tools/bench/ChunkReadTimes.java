package io.trainyard.tools.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How long nodes waited for a chunk, for all reads since they started.
 *
 * @param cassandraOverRedis how many times longer Cassandra takes; null without reads from both
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ChunkReadTimes(Source redis, Source cassandra, @Nullable Double cassandraOverRedis) {
  private static final String METRIC = "trainyard_chunk_read_seconds";

  /**
   * The reads from one store.
   *
   * @param meanMillis null without reads
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Source(long reads, @Nullable Double meanMillis) {}

  /** Reads the metrics of each node in Prometheus' format. */
  static ChunkReadTimes of(List<String> nodes) {
    PrometheusMetrics texts = PrometheusMetrics.of(nodes);
    Source redis = source(texts, "redis");
    Source cassandra = source(texts, "cassandra");
    return new ChunkReadTimes(redis, cassandra, ratio(redis.meanMillis(), cassandra.meanMillis()));
  }

  private static @Nullable Double ratio(@Nullable Double redis, @Nullable Double cassandra) {
    return redis == null || cassandra == null || redis <= 0 ? null : cassandra / redis;
  }

  private static Source source(PrometheusMetrics nodes, String name) {
    String label = "source=\"" + name + "\"";
    double seconds = nodes.sum(METRIC + "_sum", label);
    double reads = nodes.sum(METRIC + "_count", label);
    return new Source(Math.round(reads), reads > 0 ? seconds * 1000 / reads : null);
  }
}
