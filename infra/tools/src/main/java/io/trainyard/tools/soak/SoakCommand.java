package io.trainyard.tools.soak;

import io.trainyard.cli.Console;
import io.trainyard.cli.TerminalOutput;
import io.trainyard.cli.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard soak}: tests a separate cluster with load and random faults. */
@Command(
    name = "soak",
    mixinStandardHelpOptions = true,
    description = {
      "Test Trainyard under load and with random faults.",
      "The soak starts a separate local cluster, as `trainyard up --full` does. It submits, steers,"
          + " cancels and deletes runs, and kills, stops or freezes a random process of this cluster"
          + " every minute. At the end, it checks that nothing was lost, and shows how much memory"
          + " and disk space the cluster used.",
      "The soak does not affect your own cluster. Ctrl+C ends the soak and stops its cluster."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  trainyard soak --minutes 30", "  trainyard soak --minutes 30 --seed 7 --json"})
public final class SoakCommand implements Callable<Integer> {
  private static final int MAX_MINUTES = 7 * 24 * 60;

  private final Console console;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      required = true,
      description =
          "How many minutes the load and faults last; the final checks take a few minutes more.")
  private int minutes;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "The random seed (default: a new one, which is printed). The seed of an earlier soak"
              + " repeats its faults.")
  private @Nullable Long seed;

  @Option(
      names = "--fault-interval",
      paramLabel = "MINUTES",
      defaultValue = "1",
      description =
          "How long to wait between two faults (default: ${DEFAULT-VALUE}). With 10, processes"
              + " run long enough to show whether their memory grows.")
  private int faultInterval;

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description =
          "The folder of the cluster (default: a temporary folder, which is deleted after a"
              + " successful soak).")
  private @Nullable Path home;

  @Option(
      names = "--ending",
      paramLabel = "MINUTES",
      defaultValue = "20",
      description =
          "How long to wait after the last fault for the end of all runs (default:"
              + " ${DEFAULT-VALUE}).")
  private int ending;

  @Option(names = "--keep", description = "Keep the temporary folder with its data and logs.")
  private boolean keep;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  public SoakCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (minutes < 1 || minutes > MAX_MINUTES || ending < 1 || faultInterval < 1) {
      throw new UsageException(
          "--minutes must be from 1 to "
              + MAX_MINUTES
              + ", and --ending and --fault-interval at least 1.");
    }
    long drawn = seed == null ? ThreadLocalRandom.current().nextLong(1, 1_000_000) : seed;
    TerminalOutput commandOutput = TerminalOutput.of(console);
    commandOutput.notice("The seed is " + drawn + ".");
    return soak(
            new SoakExecution.Plan(
                minutes, drawn, Duration.ofMinutes(faultInterval), Duration.ofMinutes(ending)),
            commandOutput)
        ? ExitCode.OK
        : ExitCode.SOFTWARE;
  }

  /** Prints the report before it stops the cluster, which takes a while. */
  private boolean soak(SoakExecution.Plan plan, TerminalOutput commandOutput)
      throws IOException, InterruptedException {
    ProcessSignals signals = new ProcessSignals();
    try (SoakCluster cluster = SoakCluster.start(home, commandOutput.errorConsole(), signals);
        SoakExecution soakExecution =
            new SoakExecution(
                plan, cluster, signals, commandOutput, System::nanoTime, Clock.systemUTC())) {
      if (keep) {
        cluster.keep();
      }
      SoakReport report = soakExecution.run();
      commandOutput.printResult(json, report, new SoakText(report).lines(commandOutput.style()));
      return report.ok();
    }
  }
}
