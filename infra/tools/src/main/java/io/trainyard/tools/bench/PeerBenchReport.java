package io.trainyard.tools.bench;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.run.ModelType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The output of {@code bench --peer --json}: Trainyard compared with PyTorch.
 *
 * @param peer name and version of the other program
 * @param models a comparison for each model type and number of workers
 */
record PeerBenchReport(
    Machine machine,
    BenchReport.Cluster cluster,
    String dataset,
    boolean quick,
    String peer,
    List<Comparison> models) {
  PeerBenchReport {
    models = List.copyOf(models);
  }

  /**
   * A training by Trainyard, and one with PyTorch right after it.
   *
   * @param workers how many workers of Trainyard trained together
   * @param imagesPerSecond speed of the fastest epoch
   * @param ratio Trainyard's speed divided by that of PyTorch
   * @param accuracy share of correctly classified test images, 0 to 1
   * @param peerThreads how many threads PyTorch used, because it is fastest with them
   * @param speedup Trainyard's speed divided by that of one worker
   */
  record Comparison(
      ModelType model,
      int workers,
      double imagesPerSecond,
      double peerImagesPerSecond,
      double ratio,
      double accuracy,
      double peerAccuracy,
      int peerThreads,
      double speedup) {

    /**
     * @param oneWorker Trainyard's speed with one worker
     */
    static Comparison of(
        ModelType model, ClusterTraining training, PeerRun peerRun, double oneWorker) {
      return new Comparison(
          model,
          training.workers(),
          training.imagesPerSecond(),
          peerRun.imagesPerSecond(),
          training.imagesPerSecond() / peerRun.imagesPerSecond(),
          training.accuracy(),
          peerRun.accuracy(),
          peerRun.threads(),
          training.imagesPerSecond() / oneWorker);
    }
  }

  /** A training by Trainyard; the components are those of {@link Comparison}. */
  record ClusterTraining(int workers, double imagesPerSecond, double accuracy) {}

  List<String> lines(Style style) {
    List<String> lines = new ArrayList<>();
    lines.add("Machine: " + machine.cores() + " cores, " + machine.processor());
    lines.add("Java:    " + machine.java());
    lines.add(
        "Cluster: master, workers: %s; Trainyard %s"
            .formatted(cluster.workers(), cluster.version()));
    lines.add("Dataset: " + dataset + (quick ? "; one epoch per training" : ""));
    lines.add("");
    lines.addAll(table().lines(style));
    lines.add("");
    lines.add("Images/s are those of the fastest epoch. RATIO is Trainyard's speed / PyTorch's.");
    return lines;
  }

  private Table table() {
    Table table =
        new Table(
            "MODEL",
            ">WORKERS",
            ">IMAGES/S",
            ">SPEEDUP",
            ">TEST",
            ">" + peer.toUpperCase(Locale.ROOT),
            ">THREADS",
            ">TEST",
            ">RATIO");
    for (Comparison comparison : models) {
      table.row(
          comparison.model().name().toLowerCase(Locale.ROOT),
          Integer.toString(comparison.workers()),
          QuantityFormat.count(Math.round(comparison.imagesPerSecond())),
          ratio(comparison.speedup()),
          QuantityFormat.percent(comparison.accuracy()),
          QuantityFormat.count(Math.round(comparison.peerImagesPerSecond())),
          Integer.toString(comparison.peerThreads()),
          QuantityFormat.percent(comparison.peerAccuracy()),
          ratio(comparison.ratio()));
    }
    return table;
  }

  private static String ratio(double ratio) {
    return String.format(Locale.ROOT, "%.2f", ratio);
  }
}
