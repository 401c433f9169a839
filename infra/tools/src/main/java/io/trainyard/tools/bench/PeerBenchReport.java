package io.trainyard.tools.bench;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The output of {@code bench --peer --json}: Trainyard compared with PyTorch.
 *
 * @param peer name and version of the other program
 * @param models a comparison for each model type: first the default run, then each number of
 *     workers
 */
record PeerBenchReport(
    Machine machine,
    BenchReport.Cluster cluster,
    String dataset,
    boolean quick,
    String peer,
    MatrixPeak peak,
    List<PeerComparison> models) {
  PeerBenchReport {
    models = List.copyOf(models);
  }

  List<String> lines(Style style) {
    List<String> lines = new ArrayList<>(heading());
    lines.addAll(List.of("", "Training, in images/s of the fastest epoch:"));
    lines.addAll(trainingTable().lines(style));
    lines.addAll(List.of("", "The whole run, with loading, validation and test:"));
    lines.addAll(runTable().lines(style));
    lines.addAll(List.of("", "Testing all test images:"));
    lines.addAll(testTable().lines(style));
    lines.add("");
    lines.add("RATIO is Trainyard's figure / PyTorch's: of speeds first, then of times.");
    lines.add("The first row of a model is the default run, in which a worker uses all cores.");
    lines.add("PyTorch has its fastest number of threads. Its run leaves out the start of Python.");
    lines.add("OF PEAK is the share of the peak of all cores that Trainyard reaches.");
    return lines;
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
        "Dataset: " + dataset + (quick ? "; one epoch per training" : ""));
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
    for (PeerComparison row : models) {
      Double share = row.peakShare();
      table.row(
          row.model().name().toLowerCase(Locale.ROOT),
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

  private Table runTable() {
    Table table = new Table("MODEL", ">WORKERS", ">TRAINYARD", ">PYTORCH", ">RATIO");
    for (PeerComparison row : models) {
      table.row(
          row.model().name().toLowerCase(Locale.ROOT),
          Integer.toString(row.workers()),
          twoDecimals(row.runSeconds()) + " s",
          twoDecimals(row.matched().runSeconds()) + " s",
          twoDecimals(row.runSeconds() / row.matched().runSeconds()));
    }
    return table;
  }

  private Table testTable() {
    Table table =
        new Table(
            "MODEL", ">WORKERS", ">TRAINYARD", ">ACCURACY", ">PYTORCH", ">ACCURACY", ">RATIO");
    for (PeerComparison row : models) {
      table.row(
          row.model().name().toLowerCase(Locale.ROOT),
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
