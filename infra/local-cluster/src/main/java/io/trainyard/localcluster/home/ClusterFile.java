package io.trainyard.localcluster.home;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code cluster.json}: the addresses of the running local cluster, for the control
 * center, the command line and scripts.
 *
 * @param format the version of the file format; absent in the first version, and a newer version
 *     than {@link #FORMAT} is refused
 * @param master its URL; empty if the cluster has no nodes
 * @param workers their URLs
 * @param kafka {@code host:port} of each broker
 * @param cassandra {@code host:port} of each node
 * @param redis its URI; empty in the embedded mode
 * @param topology {@code embedded}, {@code default}, {@code full} or {@code joined}
 */
@JsonPropertyOrder({"format", "master", "workers", "kafka", "cassandra", "redis", "topology"})
public record ClusterFile(
    @Nullable Integer format,
    String master,
    List<String> workers,
    List<String> kafka,
    List<String> cassandra,
    String redis,
    String topology) {
  public static final int FORMAT = 1;

  public static ClusterFile of(Topology topology, ServiceEndpoints endpoints) {
    return new ClusterFile(
        FORMAT,
        String.join(",", endpoints.addresses(ServiceKind.MASTER)),
        endpoints.addresses(ServiceKind.WORKER),
        endpoints.addresses(ServiceKind.KAFKA),
        endpoints.addresses(ServiceKind.CASSANDRA),
        endpoints.redisUri(),
        topology.name());
  }

  public void write(Path file) throws IOException {
    PrivateFile.writeJson(file, this);
  }

  public static ClusterFile read(Path file) throws IOException {
    ClusterFile cluster = Json.read(Files.readAllBytes(file), ClusterFile.class);
    Integer format = cluster.format();
    if (format != null && format > FORMAT) {
      throw new IOException(
          "a newer Trainyard wrote it (format "
              + format
              + ", this one reads "
              + FORMAT
              + "); update this one");
    }
    return cluster;
  }
}
