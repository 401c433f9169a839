package io.trainyard.tools.bench;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.cli.window.DesktopCommand;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.install.ClassPath;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.Installation;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code bench --charts --json}: how smoothly the control center draws its charts,
 * compared with other ways to draw them. A separate process measures it without a display, with
 * software rendering.
 *
 * @param series number of live curves
 * @param pointsPerSecond new points of each curve
 * @param seconds duration of each measurement
 * @param table the table of runs while it is scrolled, sorted and filtered
 */
public record ChartBenchReport(
    Machine machine,
    int series,
    int pointsPerSecond,
    int seconds,
    List<DrawingMethod> entries,
    RunsTable table) {
  private static final String MAIN = "io.trainyard.tools.window.ChartBench";
  private static final List<String> JVM =
      Stream.of(
              List.of("-Xmx2g", "-XX:+UseSerialGC", DesktopCommand.COMPILER),
              CurrentJava.FLAGS,
              DesktopCommand.HEADLESS_DISPLAY)
          .flatMap(List::stream)
          .toList();

  public ChartBenchReport {
    entries = List.copyOf(entries);
  }

  /**
   * One way to draw the charts.
   *
   * @param points initial number of points of all curves
   * @param frameMillis time from one frame to the next
   * @param p50Ratio median compared with that of the first entry
   */
  public record DrawingMethod(
      String name, int points, Frames frameMillis, double p50Ratio, double p99Ratio) {}

  /** Number of frames, and frame times in milliseconds. Percentiles are weighted by time. */
  public record Frames(int frames, double p50, double p99, double max) {}

  /** Frame times of a table with this number of runs. */
  public record RunsTable(int runs, Frames frameMillis) {}

  /** Takes a minute or more. */
  static ChartBenchReport measure(Installation installation, int seconds)
      throws InterruptedException {
    ClassPath classPath = installation.classPath(Installation.Program.DESKTOP);
    // The command line's class path has the benchmark; both are relative to the same folder.
    String both =
        classPath.text()
            + File.pathSeparator
            + installation.classPath(Installation.Program.CLI).text();
    List<String> command = new ArrayList<>(List.of(CurrentJava.path().toString()));
    command.addAll(JVM);
    command.addAll(List.of("-cp", both, MAIN, Integer.toString(seconds)));
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(classPath.folder().toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      byte[] out = process.getInputStream().readAllBytes();
      if (process.waitFor() != 0) {
        throw failed("it ended with code " + process.exitValue(), null);
      }
      return Json.read(out, ChartBenchReport.class);
    } catch (IOException e) {
      throw failed(String.valueOf(e.getMessage()), e);
    }
  }

  private static TrainyardException failed(String why, @Nullable IOException cause) {
    return new TrainyardException(
        ErrorCode.INTERNAL, "The bench could not measure the charts: " + why + ".", cause);
  }

  List<String> lines(Style style) {
    List<String> lines = new ArrayList<>();
    lines.add("Machine: " + machine.cores() + " cores, " + machine.processor());
    lines.add(
        "Charts:  %s curves, %s new points/s each; %s s per measurement, software rendering"
            .formatted(series, pointsPerSecond, seconds));
    lines.add("");
    Table rows =
        new Table(
            "DRAWN BY", ">POINTS", ">FRAMES", ">P50", ">P99", ">MAX", ">P50 RATIO", ">P99 RATIO");
    for (DrawingMethod drawingMethod : entries) {
      Frames frames = drawingMethod.frameMillis();
      rows.row(
          drawingMethod.name(),
          QuantityFormat.count(drawingMethod.points()),
          QuantityFormat.count(frames.frames()),
          millis(frames.p50()),
          millis(frames.p99()),
          millis(frames.max()),
          ratio(drawingMethod.p50Ratio()),
          ratio(drawingMethod.p99Ratio()));
    }
    lines.addAll(rows.lines(style));
    Frames frames = table.frameMillis();
    lines.add("");
    lines.add(
        ("Runs:    %s in a table that is scrolled, sorted and filtered; frame times: p50 "
                + "%s, p99 %s, max %s")
            .formatted(
                QuantityFormat.count(table.runs()),
                millis(frames.p50()),
                millis(frames.p99()),
                millis(frames.max())));
    return lines;
  }

  private static String millis(double millis) {
    return String.format(Locale.ROOT, "%.0f ms", millis);
  }

  private static String ratio(double ratio) {
    return String.format(Locale.ROOT, "%.1fx", ratio);
  }
}
