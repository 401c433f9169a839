package io.trainyard.tools.soak;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard soak}: tests a separate cluster with load and random faults. */
@Command(name = "soak", mixinStandardHelpOptions = true, resourceBundle = "io.trainyard.tools.help")
public final class SoakCommand implements Callable<Integer> {
  private static final int MAX_MINUTES = 7 * 24 * 60;

  private final Console console;

  @Option(names = "--minutes", paramLabel = "N", required = true)
  private int minutes;

  @Option(names = "--seed", paramLabel = "S")
  private @Nullable Long seed;

  @Option(names = "--fault-interval", paramLabel = "MINUTES", defaultValue = "1")
  private int faultInterval;

  @Option(names = "--home", paramLabel = "DIR")
  private @Nullable Path home;

  @Option(names = "--ending", paramLabel = "MINUTES", defaultValue = "20")
  private int ending;

  @Option(names = "--keep")
  private boolean keep;

  @Option(names = "--json")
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
    TerminalOutput terminal = TerminalOutput.of(console);
    terminal.notice("The seed is " + drawn + ".");
    return soak(
            new SoakExecution.Plan(
                minutes, drawn, Duration.ofMinutes(faultInterval), Duration.ofMinutes(ending)),
            terminal)
        ? ExitCode.OK
        : ExitCode.SOFTWARE;
  }

  /** Prints the report before it stops the cluster, which takes a while. */
  private boolean soak(SoakExecution.Plan plan, TerminalOutput terminal)
      throws IOException, InterruptedException {
    try (SoakCluster cluster = SoakCluster.start(home, terminal.errorConsole());
        SoakExecution soakExecution = new SoakExecution(plan, cluster, terminal)) {
      if (keep) {
        cluster.keep();
      }
      SoakReport report = soakExecution.run();
      terminal.printResult(json, report, new SoakText(report).lines(terminal.style()));
      return report.ok();
    }
  }
}
