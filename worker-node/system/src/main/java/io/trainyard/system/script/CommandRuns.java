package io.trainyard.system.script;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptTraining;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one command, one for each of its trainings. The spools of the further runs lie in
 * that of the first, such as "2.run", so whoever delivers that one finds them. Thread-safe.
 */
final class CommandRuns implements AutoCloseable {
  private static final ScriptEnd SUCCEEDED = new ScriptEnd(RunState.SUCCEEDED, null, null);

  /** The sources that have claimed a run, and their process. */
  private static final class Training {
    final Set<String> sources = new HashSet<>();
    final RelayedRun run;
    String process = "";

    Training(RelayedRun run) {
      this.run = run;
    }

    boolean mayBeOf(String other) {
      return process.isEmpty() || other.isEmpty() || process.equals(other);
    }
  }

  private final List<Training> trainings = new CopyOnWriteArrayList<>();
  private final RelayedRun first;
  private final Runnable cancelled;

  /** Sends nothing before {@link #start}. A cancel of any run that is under way cancels all. */
  CommandRuns(Spool spool, ScriptSink sink, String secret, Runnable cancelled) {
    this.first = new RelayedRun(spool, sink, secret);
    this.cancelled = cancelled;
    trainings.add(new Training(first));
  }

  RelayedRun first() {
    return first;
  }

  RelayedRun newest() {
    return trainings.getLast().run;
  }

  void start() {
    first.sender().start(first.batches()::tick, first.batches()::printError, cancelled);
  }

  /** Starts with the spools that an earlier host has left. It adds no batch to them. */
  void resume() throws IOException {
    for (int number = 2; number <= ScriptTraining.MAX_NUMBER; number++) {
      if (Files.isDirectory(folder(number))) {
        RelayedRun run = add(number).run;
        run.spool().end().ifPresent(run.sender()::presume);
        start(run);
      }
    }
    first.sender().start(() -> {}, _ -> {}, cancelled);
  }

  /**
   * Joins the newest training of the process, unless the source has claimed that one before. So a
   * model and its loggers share a run, and each further {@code init} begins one.
   *
   * @param process empty if it is unknown
   */
  synchronized RelayedRun claim(String source, String process, UnaryOperator<RunLabels> labels)
      throws IOException {
    Training newest =
        trainings.reversed().stream().filter(it -> it.mayBeOf(process)).findFirst().orElse(null);
    boolean begins = newest == null || newest.sources.contains(source);
    Training claimed = newest == null || begins ? following(newest) : newest;
    claimed.sources.add(source);
    claimed.process = process.isEmpty() ? claimed.process : process;
    claimed.run.label(labels);
    if (begins) {
      start(claimed.run);
    }
    return claimed.run;
  }

  private Training following(@Nullable Training earlier) throws IOException {
    if (earlier != null && earlier.run != first) {
      earlier.run.sender().presume(SUCCEEDED);
    }
    return trainings.size() > ScriptTraining.MAX_NUMBER
        ? trainings.getLast()
        : add(trainings.size() + 1);
  }

  private Training add(int number) throws IOException {
    Path folder = Files.createDirectories(folder(number));
    Spool spool = Spool.lock(folder).orElseThrow(() -> new IOException(folder + " is in use"));
    ScriptSink sink = new FurtherSink(number, first.sink(), first.sender());
    if (number > ScriptTraining.MAX_NUMBER) {
      // It must neither fail nor spoil another run.
      sink = ScriptSink.DISCARDING;
      first.sender().say("A command can have 100 runs, so its further trainings are left out.");
    }
    Training training = new Training(first.sibling(spool, sink));
    trainings.add(training);
    return training;
  }

  private Path folder(int number) {
    return first.spool().folder().resolve(number + ".run");
  }

  private void start(RelayedRun run) {
    run.sender().start(run.batches()::tick, _ -> {}, cancelled);
  }

  /** The script says that a training is over. The first run lasts as long as the command. */
  void end(RelayedRun run, ScriptEnd end) {
    if (run != first) {
      run.batches().finish();
      String reason = end.reason() == null ? null : run.batches().hidden(end.reason());
      run.sender().conclude(new ScriptEnd(end.state(), reason, null));
    }
  }

  /** The first run ends last, because it prints for the others and its spool contains theirs. */
  boolean finish(ScriptEnd end, Supplier<Duration> patience) throws InterruptedException {
    List<RelayedRun> further = trainings.stream().skip(1).map(it -> it.run).toList();
    first.batches().finish();
    first.sender().presume(end);
    for (RelayedRun run : further) {
      run.batches().finish();
      run.sender().end(run.sender().presumed().orElse(end));
    }
    for (RelayedRun run : further) {
      if (!run.sender().await(patience)) {
        return false;
      }
    }
    first.batches().finish();
    first.sender().end(end);
    return first.sender().await(patience);
  }

  @Override
  public void close() {
    trainings.reversed().forEach(training -> training.run.sender().close());
  }
}
