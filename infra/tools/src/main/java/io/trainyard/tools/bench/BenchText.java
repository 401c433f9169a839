package io.trainyard.tools.bench;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.run.PhaseTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a bench report for people: each figure with its unit and how it was measured. */
record BenchText(BenchReport report) {

  List<String> lines(Style style) {
    List<String> lines = new ArrayList<>();
    Machine machine = report.machine();
    BenchReport.Cluster cluster = report.cluster();
    lines.add("Machine: " + machine.cores() + " cores, " + machine.processor());
    lines.add("Java:    " + machine.java());
    lines.add(
        "Cluster: master, workers: %s, slots: %s; Trainyard %s"
            .formatted(cluster.workers(), cluster.slots(), cluster.version()));
    lines.add("Dataset: " + report.dataset() + (report.quick() ? "; one epoch per model" : ""));
    if (cluster.busy() > 0) {
      lines.add("Other runs slowed the measurements down: " + cluster.busy() + ".");
    }
    lines.add("");
    lines.addAll(figures().lines(style));
    lines.add("");
    lines.addAll(trainings().lines(style));
    return lines;
  }

  private Table figures() {
    Table table = new Table("MEASURED", ">VALUE", "HOW");
    store(table);
    chunks(table);
    BenchReport.Start start = report.submitToRunning();
    table.row(
        "start of a run",
        millis(start.medianMillis()),
        "median of %s (%s to %s), from the submission to the event RUNNING"
            .formatted(start.runs(), millis(start.leastMillis()), millis(start.mostMillis())));
    delivery(table);
    report.trainings().forEach(training -> checkpoints(table, training));
    BenchReport.Parallel two = report.twoWorkers();
    table.row(
        "two workers",
        two == null ? "-" : twoDecimals(two.ratio()),
        two == null
            ? "not measured: " + report.twoWorkersNote()
            : "two mlp runs at the same time, "
                + QuantityFormat.rate(two.twoImagesPerSecond())
                + " together, against "
                + QuantityFormat.rate(two.oneImagesPerSecond())
                + " for one run alone");
    return table;
  }

  private void store(Table table) {
    BenchReport.Store store = report.store();
    if (store == null) {
      table.row("store", "-", "not measured: the dataset is not mnist");
      return;
    }
    String what = store.synthetic() ? "store synthetic digits" : "store MNIST";
    String how = "POST " + Route.DATASET_STORE_MNIST.path() + ", whole call";
    boolean present = store.status().equals("present");
    table.row(
        what,
        present ? "present" : seconds(store.firstSeconds()),
        present ? how + "; already stored, " + seconds(store.firstSeconds()) : how);
    table.row(what + " again", seconds(store.secondSeconds()), how + ", already stored");
  }

  private void chunks(Table table) {
    ChunkReadTimes reads = report.chunkReads();
    source(table, "Redis", reads.redis());
    source(table, "Cassandra", reads.cassandra());
    Double ratio = reads.cassandraOverRedis();
    table.row(
        "Cassandra / Redis",
        ratio == null ? "-" : twoDecimals(ratio),
        ratio == null ? "not measured: needs reads from both" : "ratio of the two means");
  }

  private static void source(Table table, String name, ChunkReadTimes.Source source) {
    Double mean = source.meanMillis();
    table.row(
        "chunk read, " + name,
        mean == null ? "no sample" : millis(mean),
        "mean of "
            + QuantityFormat.count(source.reads())
            + " reads by all nodes since they started");
  }

  private static void checkpoints(Table table, BenchReport.Training training) {
    CheckpointCost cost = training.checkpoints();
    Double share = cost.share();
    table.row(
        "checkpoints, " + training.model().name().toLowerCase(Locale.ROOT),
        share == null ? "-" : QuantityFormat.percent(share),
        "of the training time; %s checkpoints took %s, mostly in the background; %s"
            .formatted(
                QuantityFormat.count(cost.count()),
                seconds(cost.seconds()),
                QuantityFormat.bytes(cost.bytes())));
  }

  private void delivery(Table table) {
    BenchReport.@Nullable Delivery delivery = report.metricDelivery();
    if (delivery == null) {
      table.row("metric to client", "no sample", "no live metric arrived");
      return;
    }
    String how = " of " + delivery.points() + " points, from the worker to the live stream";
    table.row("metric to client", millis(delivery.medianMillis()), "median" + how);
    table.row("metric to client", millis(delivery.p99Millis()), "99th percentile" + how);
  }

  private Table trainings() {
    Table table =
        new Table(
            "MODEL",
            ">IMAGES/S",
            "VALIDATION BY EPOCH",
            ">TEST",
            ">LOAD S",
            ">TRAIN S",
            ">VALIDATE S",
            ">TEST S",
            ">SAVE S");
    for (BenchReport.Training training : report.trainings()) {
      PhaseTimes seconds = training.seconds();
      table.row(
          training.model().name().toLowerCase(Locale.ROOT),
          QuantityFormat.count(Math.round(training.imagesPerSecond())),
          training.validationAccuracy().stream()
              .map(QuantityFormat::percent)
              .collect(Collectors.joining(", ")),
          QuantityFormat.percent(training.testAccuracy()),
          twoDecimals(seconds.load()),
          twoDecimals(seconds.train()),
          twoDecimals(seconds.validate()),
          twoDecimals(seconds.test()),
          twoDecimals(seconds.save()));
    }
    return table;
  }

  private static String seconds(double seconds) {
    return twoDecimals(seconds) + " s";
  }

  private static String twoDecimals(double number) {
    return String.format(Locale.ROOT, "%.2f", number);
  }

  private static String millis(double millis) {
    return String.format(Locale.ROOT, millis < 10 ? "%.2f ms" : "%.0f ms", millis);
  }
}
