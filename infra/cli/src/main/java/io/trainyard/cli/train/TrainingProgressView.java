package io.trainyard.cli.train;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Shows the progress within an epoch, and before the first one. For one thread. */
interface TrainingProgressView {
  void show(FollowedRunState now);

  void show(EncoderStep step);

  /** Removes the bar before the next line of text is printed. */
  void clear();

  /** A progress bar that is redrawn at most ten times a second. */
  static TrainingProgressView bar(TerminalOutput terminal, LongSupplier nanos) {
    return new Bar(terminal, new Pace(Duration.ofMillis(100), nanos));
  }

  /** A new line at most once per interval. */
  static TrainingProgressView lines(TerminalOutput terminal, Duration pace, LongSupplier nanos) {
    return new Lines(terminal, new Pace(pace, nanos));
  }

  final class Bar implements TrainingProgressView {
    private final TerminalOutput terminal;
    private final Pace pace;
    private boolean drawn;

    Bar(TerminalOutput terminal, Pace pace) {
      this.terminal = terminal;
      this.pace = pace;
    }

    @Override
    public void show(FollowedRunState now) {
      if (drawn && !pace.isDue()) {
        return;
      }
      String line = ProgressBarLine.of(now, terminal.width().getAsInt(), terminal.unicode());
      terminal.redraw(line);
      drawn = true;
    }

    @Override
    public void show(EncoderStep step) {
      terminal.redraw(step.bar(terminal.width().getAsInt(), terminal.unicode()));
      drawn = true;
    }

    @Override
    public void clear() {
      if (drawn) {
        terminal.redraw("");
        drawn = false;
      }
    }
  }

  final class Lines implements TrainingProgressView {
    private final TerminalOutput terminal;
    private final Pace pace;
    private long shown;

    Lines(TerminalOutput terminal, Pace pace) {
      this.terminal = terminal;
      this.pace = pace;
    }

    @Override
    public void show(FollowedRunState now) {
      Double loss = now.loss();
      if (loss == null || now.iteration() == shown || !pace.isDue()) {
        return;
      }
      shown = now.iteration();
      String left = now.timeLeft().map(time -> ", ETA " + QuantityFormat.clock(time)).orElse("");
      terminal.print(
          "epoch %s/%s: %s %%, loss %s, %s%s"
              .formatted(
                  now.epoch(),
                  now.epochs(),
                  (int) Math.floor(now.fraction() * 100),
                  QuantityFormat.loss(loss),
                  now.speed() + now.contributions().map(text -> " (" + text + ")").orElse(""),
                  left + now.limit().map(", "::concat).orElse("")));
    }

    @Override
    public void show(EncoderStep step) {
      if (pace.isDue()) {
        terminal.print(step.line());
      }
    }

    @Override
    public void clear() {
      // Printed lines stay.
    }
  }

  /** Limits updates to one per interval. */
  final class Pace {
    private final long interval;
    private final LongSupplier nanos;
    private long last;

    Pace(Duration interval, LongSupplier nanos) {
      this.interval = interval.toNanos();
      this.nanos = nanos;
      this.last = nanos.getAsLong();
    }

    boolean isDue() {
      long now = nanos.getAsLong();
      if (now - last < interval) {
        return false;
      }
      last = now;
      return true;
    }
  }
}
