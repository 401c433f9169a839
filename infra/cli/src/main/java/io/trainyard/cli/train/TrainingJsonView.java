package io.trainyard.cli.train;

import io.trainyard.cli.run.StreamEventJsonLines;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RunChanges;
import org.jspecify.annotations.Nullable;

/** Prints one JSON object per event; the last is always {@link FinishedRunJson}. */
final class TrainingJsonView implements TrainingView {
  private final TerminalOutput terminal;

  private @Nullable EncoderStep shownStep;

  TrainingJsonView(TerminalOutput terminal) {
    this.terminal = terminal;
  }

  @Override
  public void submitted(RunView run) {
    terminal.printJson(StreamEventJsonLines.named("submitted", run));
  }

  @Override
  public void event(StreamEvent event, FollowedRunState now) {
    StreamEventJsonLines.of(event).ifPresent(terminal::printJson);
  }

  @Override
  public void polled(RunView run) {
    EncoderStep step = EncoderStep.of(run).orElse(null);
    if (step != null && !step.equals(shownStep)) {
      terminal.printJson(StreamEventJsonLines.named("progress", step));
      shownStep = step;
    }
  }

  @Override
  public void finished(
      RunView run, @Nullable Improvement improvement, RunChanges.@Nullable Effect effect) {
    terminal.printJson(FinishedRunJson.of(run, improvement, effect));
  }
}
