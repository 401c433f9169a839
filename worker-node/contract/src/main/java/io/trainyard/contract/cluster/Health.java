package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The health of a node and of the services it depends on.
 *
 * @param status the worst status that matters; DOWN is answered with HTTP status 503, the others
 *     with 200
 * @param copies how many copies of each chunk this cluster keeps
 * @param cluster Kafka's id of the cluster to which the node belongs; null if it is not configured
 * @param mode {@value #EMBEDDED}, or null in a cluster
 */
public record Health(
    State status,
    String node,
    String role,
    String version,
    int copies,
    List<Dependency> dependencies,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String cluster,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String mode) {
  /** The mode in which one computer keeps everything in SQLite and in files. */
  public static final String EMBEDDED = "embedded";

  public Health {
    dependencies = List.copyOf(dependencies);
  }

  /** Health states, from good to bad. */
  public enum State {
    UP,
    DEGRADED,
    DOWN
  }

  /**
   * The health of one service that the node needs.
   *
   * @param latencyMillis duration of the check; null if the service did not answer
   * @param why the reason if it is not UP, and what that means for runs; or why it is not needed
   * @param codedReasons the same as {@code why}, for other languages; null if only the sentence
   *     explains it
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Dependency(
      String name,
      State status,
      @Nullable Double latencyMillis,
      @Nullable String why,
      @Nullable List<CodedReason> codedReasons) {
    public Dependency {
      codedReasons = codedReasons == null ? null : List.copyOf(codedReasons);
    }

    /** A service whose problem only a sentence explains. */
    public static Dependency of(
        String name, State status, @Nullable Double latencyMillis, @Nullable String why) {
      return new Dependency(name, status, latencyMillis, why, null);
    }
  }
}
