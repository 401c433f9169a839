package io.trainyard.localcluster.running;

import io.trainyard.localcluster.mode.MoveProgress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the output of the process that copies the data. For one thread. */
final class MoveOutput {
  private static final Pattern PROGRESS = Pattern.compile("move (copy|audit) (\\d{1,3})");
  private static final String NOTE = "note ";
  private static final String FAILED = "failed ";

  private final DataMove.Listener listener;
  private final String from;
  private Optional<String> failure = Optional.empty();

  private boolean leftOut;

  MoveOutput(String from, DataMove.Listener listener) {
    this.from = from;
    this.listener = listener;
  }

  /** Ignores log lines. */
  void read(String line) {
    Matcher progress = PROGRESS.matcher(line);
    if (progress.matches()) {
      MoveProgress.Step step =
          MoveProgress.Step.valueOf(progress.group(1).toUpperCase(Locale.ROOT));
      listener.progress(new MoveProgress(from, step, Integer.parseInt(progress.group(2))));
    } else if (line.startsWith(NOTE)) {
      leftOut = true;
      listener.note(line.substring(NOTE.length()));
    } else if (line.startsWith(FAILED)) {
      failure = Optional.of(line.substring(FAILED.length()));
    }
  }

  /** Returns whether the copy lacks something that the source has. */
  boolean leftOut() {
    return leftOut;
  }

  /** Returns a sentence that says why the process ended with this exit code. */
  String failure(int exitCode) {
    return failure.orElse("The program that copies it ended with exit code " + exitCode + ".");
  }
}
