package io.trainyard.tools.bench;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code bench --peer --json}: Trainyard compared with PyTorch.
 *
 * @param turns of how many the figures are the medians
 * @param peer name and version of the other program
 * @param models a comparison for each model type: first the default run, then each number of
 *     workers
 * @param smallRecipe the {@link SmallRecipe}; null unless the models include the CNN
 */
record PeerBenchReport(
    Machine machine,
    BenchReport.Cluster cluster,
    String dataset,
    boolean quick,
    int turns,
    String peer,
    MatrixPeak peak,
    List<PeerComparison> models,
    @Nullable PeerComparison smallRecipe) {
  PeerBenchReport {
    models = List.copyOf(models);
  }

  List<String> lines(Style style) {
    List<String> lines = new ArrayList<>(heading());
    lines.addAll(List.of("", "Training, in images/s of the fastest epoch:"));
    lines.addAll(trainingTable().lines(style));
    lines.addAll(List.of("", "Speed / PyTorch's in the same turn, as the median and the range:"));
    lines.addAll(ratioTable().lines(style));
    lines.addAll(runTimes(style));
    lines.addAll(List.of("", "Testing all test images:"));
    lines.addAll(testTable().lines(style));
    lines.add("");
    lines.add("RATIO is Trainyard's figure / PyTorch's: of speeds first, then of times.");
    lines.add("The first row of a model is the default run, in which a worker uses all cores.");
    lines.add("PyTorch has its fastest number of threads.");
    lines.add("By default, Trainyard skips the backward pass of most images that it has learned.");
    lines.add(
        "OF PEAK is Trainyard's share of the peak of all cores, counting skipped work as done.");
    if (smallRecipe != null) {
      lines.add(
          SmallRecipe.NAME + " is one epoch of the small recipe for photos, with exact gradients.");
    }
    return lines;
  }

  private List<PeerComparison> rows() {
    return Stream.concat(models.stream(), Stream.ofNullable(smallRecipe)).toList();
  }

  private String name(PeerComparison row) {
    return row.equals(smallRecipe) ? SmallRecipe.NAME : row.model().name().toLowerCase(Locale.ROOT);
  }

  private List<String> heading() {
    return List.of(
        "Machine: " + machine.cores() + " cores, " + machine.processor(),
        "Peak:    %d GFLOPS on one core and %d on all, in a product of float32 matrices"
            .formatted(Math.round(peak.oneThreadGflops()), Math.round(peak.allThreadsGflops())),
        "Java:    " + machine.java(),
        "Cluster: master, workers: %s; Trainyard %s"
            .formatted(cluster.workers(), cluster.version()),
        "Peer:    " + peer,
        "Dataset: " + dataset + (quick ? "; one epoch per training" : ""),
        "Turns:   " + turns + (turns > 1 ? ", of which each figure is the median" : ""));
  }

  private Table trainingTable() {
    Table table =
        new Table(
            "MODEL",
            ">WORKERS",
            ">TRAINYARD",
            ">SPEEDUP",
            ">OF PEAK",
            ">PYTORCH",
            ">THREADS",
            ">RATIO");
    for (PeerComparison row : rows()) {
      Double share = row.peakShare();
      table.row(
          name(row),
          Integer.toString(row.workers()),
          QuantityFormat.count(Math.round(row.imagesPerSecond())),
          twoDecimals(row.speedup()),
          share == null ? "-" : Math.round(100 * share) + " %",
          QuantityFormat.count(Math.round(row.matched().imagesPerSecond())),
          Integer.toString(row.matched().threads()),
          twoDecimals(row.matched().ratio()));
    }
    return table;
  }

  private Table ratioTable() {
    Table table = new Table("MODEL", ">DEFAULT", ">EXACT GRADIENTS");
    for (PeerComparison row : rows()) {
      PeerComparison.SpeedRatios ratios = row.speedRatios();
      if (ratios != null) {
        table.row(
            name(row),
            ratios.sampled() == null ? "-" : text(ratios.sampled()),
            text(ratios.exact()));
      }
    }
    return table;
  }

  private static String text(PeerComparison.Spread spread) {
    return String.format(
        Locale.ROOT, "%.2f (%.2f to %.2f)", spread.median(), spread.min(), spread.max());
  }

  /** A first run stands only beside a time that also includes a start. */
  private List<String> runTimes(Style style) {
    Table first = new Table("MODEL", ">WORKERS", ">TRAINYARD", ">PYTORCH", ">RATIO");
    Table later = new Table("MODEL", ">WORKERS", ">TRAINYARD", ">PYTORCH", ">RATIO");
    for (PeerComparison row : rows()) {
      PeerComparison.FirstRun firstRun = row.firstRun();
      double peerSeconds = firstRun == null ? row.matched().runSeconds() : firstRun.peerSeconds();
      Table table = firstRun == null ? later : first;
      table.row(
          name(row),
          Integer.toString(row.workers()),
          twoDecimals(row.runSeconds()) + " s",
          twoDecimals(peerSeconds) + " s",
          twoDecimals(row.runSeconds() / peerSeconds));
    }
    List<String> lines = new ArrayList<>(List.of(""));
    if (rows().stream().anyMatch(row -> row.firstRun() != null)) {
      lines.add("The whole first run, with the start of a new worker and of Python:");
      lines.addAll(first.lines(style));
    } else {
      lines.add("No first run was measured: that needs the embedded mode, with no other work.");
    }
    if (rows().stream().anyMatch(row -> row.firstRun() == null)) {
      lines.addAll(List.of("", "The whole run on running workers, without the start of Python:"));
      lines.addAll(later.lines(style));
    }
    return lines;
  }

  private Table testTable() {
    Table table =
        new Table(
            "MODEL", ">WORKERS", ">TRAINYARD", ">ACCURACY", ">PYTORCH", ">ACCURACY", ">RATIO");
    for (PeerComparison row : rows()) {
      table.row(
          name(row),
          Integer.toString(row.workers()),
          twoDecimals(row.testSeconds()) + " s",
          QuantityFormat.percent(row.accuracy()),
          twoDecimals(row.matched().testSeconds()) + " s",
          QuantityFormat.percent(row.matched().accuracy()),
          twoDecimals(row.matched().testRatio()));
    }
    return table;
  }

  private static String twoDecimals(double number) {
    return String.format(Locale.ROOT, "%.2f", number);
  }
}
