package io.trainyard.cli.train;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import java.time.Duration;

/** Shows the progress within an epoch, and before the first one. For one thread. */
interface TrainingProgressView {
  void show(FollowedRunState now);

  void show(EncoderStep step);

  /** Removes the bar before the next line of text is printed. */
  default void clear() {}

  /** A progress bar that is redrawn at most ten times a second. */
  final class Bar implements TrainingProgressView {
    private final TerminalOutput terminal;
    private final Throttle throttle = new Throttle(Duration.ofMillis(100));
    private boolean drawn;

    Bar(TerminalOutput terminal) {
      this.terminal = terminal;
    }

    @Override
    public void show(FollowedRunState now) {
      if (drawn && !throttle.isDue()) {
        return;
      }
      String line = now.bar(terminal.width().getAsInt(), terminal.unicode());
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

  /** Prints a new line at most every five seconds. */
  final class Lines implements TrainingProgressView {
    private final TerminalOutput terminal;
    private final Throttle throttle = new Throttle(Duration.ofSeconds(5));
    private long shown;

    Lines(TerminalOutput terminal) {
      this.terminal = terminal;
    }

    @Override
    public void show(FollowedRunState now) {
      Double loss = now.loss();
      if (loss == null || now.iteration() == shown || !throttle.isDue()) {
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
      if (throttle.isDue()) {
        terminal.print(step.line());
      }
    }
  }

  /** Limits updates to one per interval. */
  final class Throttle {
    private final long interval;
    private long last = System.nanoTime();

    Throttle(Duration interval) {
      this.interval = interval.toNanos();
    }

    boolean isDue() {
      long now = System.nanoTime();
      if (now - last < interval) {
        return false;
      }
      last = now;
      return true;
    }
  }
}
