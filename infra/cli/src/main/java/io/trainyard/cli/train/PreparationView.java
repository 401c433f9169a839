package io.trainyard.cli.train;

import io.trainyard.cli.TerminalOutput;
import io.trainyard.cli.dataset.DatasetText;
import io.trainyard.cli.run.StreamEventJsonLines;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.StoreAnswer;

/** Shows what happens before a run or a search exists. */
public interface PreparationView {
  void step(String sentence);

  void warning(String sentence);

  void stored(StoreAnswer dataset);

  /** Prints one JSON object per event, or lines for people. */
  static PreparationView of(TerminalOutput commandOutput, boolean json) {
    return json ? new Json(commandOutput, new StreamEventJsonLines()) : new Text(commandOutput);
  }

  /** Prints lines for people. */
  record Text(TerminalOutput commandOutput) implements PreparationView {
    @Override
    public void step(String sentence) {
      print(Words.safe(sentence));
    }

    @Override
    public void warning(String sentence) {
      print(commandOutput.style().alarm(Words.safe(sentence)));
    }

    @Override
    public void stored(StoreAnswer dataset) {
      DatasetText.stored(dataset).forEach(this::print);
    }

    private void print(String text) {
      commandOutput.printWrapped(text, 0);
    }
  }

  /** Prints one JSON object per event. */
  record Json(TerminalOutput commandOutput, StreamEventJsonLines json) implements PreparationView {
    @Override
    public void step(String sentence) {
      commandOutput.printJson(json.bare("step").put("message", sentence));
    }

    @Override
    public void warning(String sentence) {
      commandOutput.printJson(json.bare("warning").put("message", sentence));
    }

    @Override
    public void stored(StoreAnswer dataset) {
      commandOutput.printJson(json.named("dataset", dataset));
    }
  }
}
