package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.ShellCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Threads and heap of the idle nodes, to detect leaks after a fault. */
final class ResourceUsage {
  /** Some pools and clients start their threads only after the first run. */
  private static final int THREAD_MARGIN = 20;

  /** The run registry and the history of runs grow with each run. */
  private static final long HEAP_MARGIN = 48L << 20;

  private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");

  private final Map<String, Usage> nodes = new TreeMap<>();

  /**
   * The usage of one node.
   *
   * @param heap bytes in use after a full collection
   */
  private record Usage(int threads, long heap) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%d threads, %d MB", threads, heap >> 20);
    }
  }

  /** Measures all nodes after a garbage collection. */
  static ResourceUsage of(FaultTestCluster cluster) {
    ResourceUsage usage = new ResourceUsage();
    usage.update(cluster);
    return usage;
  }

  private static Usage usage(FaultTestCluster cluster, String node) {
    String pid = Long.toString(cluster.processes().process(node).pid());
    ShellCommand.Result collected =
        ShellCommand.run(Path.of("/"), Map.of(), List.of(JCMD.toString(), pid, "GC.run"));
    assertThat(collected.exitCode()).as(collected.err()).isZero();
    String metrics = cluster.metricsOf(node);
    return new Usage(
        (int) sum(metrics, "jvm_threads_live_threads"),
        (long) sum(metrics, "jvm_memory_used_bytes{area=\"heap\""));
  }

  private static double sum(String metrics, String prefix) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(prefix))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  /** Measures again. A node that has ended keeps its last figures, so its end hides no leak. */
  void update(FaultTestCluster cluster) {
    List<String> names = new ArrayList<>(cluster.processes().namesStartingWith("worker-"));
    names.addAll(cluster.processes().namesStartingWith("master-"));
    for (String node : names) {
      try {
        nodes.put(node, usage(cluster, node));
      } catch (RuntimeException | AssertionError e) {
        // The worker of the embedded mode ends a minute after its last run, perhaps just now.
        if (!cluster.isEmbedded() || !cluster.processes().isBeingRemoved(node)) {
          throw e;
        }
      }
    }
  }

  /** I8: no node uses more than its base line and the margin. */
  void checkAgainst(ResourceUsage baseLine) {
    nodes.forEach((node, now) -> {
      Usage before = Objects.requireNonNull(baseLine.nodes.get(node), node);
      assertThat(now.threads())
          .as("I8: threads of %s; base line: %s", node, before)
          .isLessThanOrEqualTo(before.threads() + THREAD_MARGIN);
      assertThat(now.heap())
          .as("I8: heap bytes of %s; base line: %s", node, before)
          .isLessThanOrEqualTo(before.heap() + HEAP_MARGIN);
    });
  }

  @Override
  public String toString() {
    return nodes.toString();
  }
}
