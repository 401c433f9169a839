package io.trainyard.tools.soak;

import io.trainyard.localcluster.data.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bytes in the folder of a local cluster at one moment, summed up over all replicas.
 *
 * @param parts by what the files hold; each file belongs to one part
 * @param topics the records of each Kafka topic
 */
record DiskSample(Map<String, Long> parts, Map<String, Long> topics) {
  private static final Pattern KAFKA_SEGMENT =
      Pattern.compile("data/kafka-\\d+/([^/]+)-\\d+/\\d+\\.log(\\.deleted)?");

  /** Indexes are not counted, because each is a sparse file of 10 MB that occupies a few kB. */
  private static final Pattern KAFKA_INDEX =
      Pattern.compile("data/kafka-\\d+/.*\\.(time)?index(\\.deleted)?");

  private static final Pattern CASSANDRA_TABLE =
      Pattern.compile("data/cassandra-\\d+/data/trainyard/(\\w+)-.*");
  private static final Pattern CASSANDRA_FOLDER =
      Pattern.compile("data/cassandra-\\d+/(commitlog|hints)/.*");
  private static final Pattern SERVICE = Pattern.compile("data/(kafka|cassandra)-\\d+/.*");

  DiskSample {
    parts = Map.copyOf(parts);
    topics = Map.copyOf(topics);
  }

  /**
   * @param home the Trainyard folder
   * @param cluster the folder of the local cluster within it
   */
  static DiskSample of(Path home, Path cluster) throws IOException {
    Map<String, Long> parts = new HashMap<>();
    Map<String, Long> topics = new HashMap<>();
    FileTree.forEachFile(
        home,
        (file, bytes) -> {
          String path = cluster.relativize(file).toString();
          if (KAFKA_INDEX.matcher(path).matches()) {
            return;
          }
          Matcher segment = KAFKA_SEGMENT.matcher(path);
          if (segment.matches()) {
            topics.merge(segment.group(1), bytes, Long::sum);
          }
          parts.merge(segment.matches() ? "kafka topics" : partOf(path), bytes, Long::sum);
        });
    return new DiskSample(parts, topics);
  }

  private static String partOf(String path) {
    Matcher table = CASSANDRA_TABLE.matcher(path);
    if (table.matches()) {
      return "cassandra table " + table.group(1);
    }
    Matcher folder = CASSANDRA_FOLDER.matcher(path);
    if (folder.matches()) {
      return "cassandra " + folder.group(1);
    }
    Matcher service = SERVICE.matcher(path);
    if (service.matches()) {
      return service.group(1) + " other";
    }
    return path.startsWith("log/") ? "logs of services" : "other";
  }

  long total() {
    return parts.values().stream().mapToLong(Long::longValue).sum();
  }
}
