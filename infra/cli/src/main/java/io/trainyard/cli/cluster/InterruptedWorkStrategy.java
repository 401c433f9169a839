package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.codec.Words;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.control.InterruptedWork;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Runs a command after it has settled an interrupted backup, restore or move, and has started what
 * that had stopped. It writes to the error stream, so that the command's output stays as it is.
 */
public record InterruptedWorkStrategy(Console console, ChosenCluster cluster)
    implements IExecutionStrategy {
  /** The window and {@code down} settle such work themselves, and a shell must not wait. */
  private static final Set<String> EXEMPT = Set.of("desktop", "down", "completion", "rehearse");

  /** The options of these commands decide what starts. */
  private static final Set<String> STARTING = Set.of("start", "up");

  /** These commands need the processes, files or services of a cluster. */
  private static final String LOCAL =
      "trainyard (up|rotate|doctor|recover|storage|backup|restore|worker (add|remove)|bench|soak)( .*)?";

  @Override
  public int execute(ParseResult parsed) {
    Integer help = CommandLine.executeHelpRequest(parsed);
    if (help != null) {
      return help;
    }
    if (parsed.hasSubcommand()) {
      try {
        refuseIfRemote(parsed);
        settleBefore(parsed.subcommand().commandSpec().name());
      } catch (IOException | InterruptedException | RuntimeException e) {
        throw new ExecutionException(parsed.commandSpec().commandLine(), e.toString(), e);
      }
    }
    return new RunLast().execute(parsed);
  }

  private void refuseIfRemote(ParseResult parsed) {
    List<CommandLine> levels = parsed.asCommandLineList();
    String command = levels.getLast().getCommandSpec().qualifiedName();
    boolean compose = parsed.subcommand().hasMatchedOption("--compose");
    if (command.matches(LOCAL) && !compose && cluster.remote().isPresent()) {
      throw new LocalClusterException(
          "`%s` works only where the cluster runs, and you use that of another computer. For your own data, type `trainyard leave` first, or add `--cluster embedded` or `--cluster box` before the command."
              .formatted(command));
    }
  }

  private void settleBefore(String command) throws IOException, InterruptedException {
    if (EXEMPT.contains(command)) {
      return;
    }
    TrainyardHome own = TrainyardHome.namedIn(console.environment());
    for (TrainyardHome home : new LinkedHashSet<>(List.of(own, own.active()))) {
      Optional<SupervisorOptions> stopped = settle(home);
      if (stopped.isPresent() && !STARTING.contains(command) && !cluster.isCompose()) {
        restart(stopped.get());
      }
    }
  }

  /** A failure does not block {@code doctor} and the like: each start and job settles again. */
  private Optional<SupervisorOptions> settle(TrainyardHome home)
      throws IOException, InterruptedException {
    try {
      return new InterruptedWork(home, this::say).settleIfIdle();
    } catch (LocalClusterException e) {
      say(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /** The command goes on after a failure, since it may be the one that finds the reason. */
  private void restart(SupervisorOptions before) throws IOException, InterruptedException {
    say("An earlier command has stopped Trainyard, and has not started it again.");
    try {
      var _ = new LocalClusterStartup(TerminalOutput.of(console).errorConsole()).awaitReady(before);
    } catch (LocalClusterException e) {
      say(String.valueOf(e.getMessage()));
    }
  }

  private void say(String sentence) {
    console.errorWriter().println(Words.safe(sentence));
  }
}
