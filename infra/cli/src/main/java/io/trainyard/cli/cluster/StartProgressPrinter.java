package io.trainyard.cli.cluster;

import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.contract.codec.Words;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.LocalStart;
import io.trainyard.localcluster.mode.MoveProgress;
import io.trainyard.localcluster.mode.StartPlan;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints how a start and its move proceed. For one thread, except {@link #interrupted}. */
final class StartProgressPrinter implements LocalStart.Listener {
  /** Without a terminal, a move prints a line each time a step advances by this much. */
  private static final int PERCENT_PER_LINE = 25;

  private final Console console;
  private final Set<String> printed = new HashSet<>();
  private @Nullable TransferProgressLine download;
  private Instant startedAt = Instant.now();
  private volatile boolean following;
  private volatile boolean stopped;

  StartProgressPrinter(Console console) {
    this.console = console;
  }

  @Override
  public void downloadingJava(long bytes, long of) {
    if (download == null) {
      console.print("Downloading Java 17, which Cassandra needs ...");
      download =
          new TransferProgressLine(
              TerminalOutput.of(console), true, "Java 17", "Unpacking Java 17");
    }
    download.moved(bytes, of == 0 ? -1 : of);
  }

  @Override
  public void note(String sentence) {
    print(Words.safe(sentence));
  }

  @Override
  public void stopping(LocalClusterStatus other) {
    stopped = true;
    print(
        "Stopping "
            + LocalClusterStatusPrinter.name(other.isEmbedded())
            + "; active trainings continue after the next start ...");
  }

  @Override
  public void launching(StartPlan plan) {
    Topology source = plan.source();
    String target = plan.topology().description();
    if (source != null) {
      print("Moving the data from " + source.description() + " to " + target + " ...");
    } else if (plan.topology().isJoined()) {
      print("Starting workers for the cluster that this computer has joined ...");
    } else {
      print("Starting " + target + " ...");
    }
    startedAt = Instant.now();
  }

  @Override
  public void status(LocalClusterStatus now) {
    following = true;
    now.notes().stream().filter(printed::add).forEach(note -> print(Words.safe(note)));
    for (ServiceStatus service : now.services()) {
      if (service.isUp() && printed.add(service.name())) {
        print(
            String.format(
                Locale.ROOT,
                "  %-12s ready after %4.1f s  %s",
                service.name(),
                seconds(),
                service.address()));
      }
    }
    Optional<MoveProgress> move = now.move();
    if (move.isPresent() && !console.isTerminal()) {
      if (printed.add(move.get().step() + " " + move.get().percent() / PERCENT_PER_LINE)) {
        print("  " + text(move.get()));
      }
    }
    String activity =
        move.map(StartProgressPrinter::text).orElseGet(() -> "waiting for " + waitingFor(now));
    console.showTransient(String.format(Locale.ROOT, "  %.0f s, %s", seconds(), activity));
  }

  static String text(MoveProgress move) {
    return switch (move.step()) {
      case PREPARE -> "starting the services of the cluster";
      case COPY -> "copying: " + move.percent() + " %";
      case AUDIT -> "comparing the copy: " + move.percent() + " %";
      case COMMIT -> "writing the copy to the disk";
    };
  }

  private static String waitingFor(LocalClusterStatus now) {
    if (now.services().isEmpty()) {
      return "the supervisor";
    }
    return now.services().stream()
        .filter(service -> !service.isUp())
        .map(ServiceStatus::name)
        .collect(Collectors.joining(", "));
  }

  /** Says after Ctrl+C what continues in the background. */
  void interrupted() {
    if (following) {
      console.print(
          "\nThe local cluster continues to start in the background. `trainyard status` shows its"
              + " progress; `trainyard down` stops it.");
    } else if (stopped) {
      console.print("\nTrainyard was stopped, and no data has changed; type `trainyard start`.");
    }
  }

  /** Removes the line that is redrawn. */
  void clear() {
    if (following || download != null) {
      console.showTransient("");
    }
  }

  private void print(String line) {
    clear();
    console.print(line);
  }

  private double seconds() {
    return Duration.between(startedAt, Instant.now()).toMillis() / 1000.0;
  }
}
