package io.trainyard.cli.train;

import io.trainyard.cli.dataset.DatasetText;
import io.trainyard.cli.run.StreamEventJsonLines;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.StoreAnswer;

/** Shows what happens before a run or a search exists. */
public interface PreparationView {
  void step(String sentence);

  void warning(String sentence);

  void stored(StoreAnswer dataset);

  static PreparationView of(TerminalOutput terminal, boolean json) {
    return json ? new Json(terminal) : new Text(terminal);
  }

  record Text(TerminalOutput terminal) implements PreparationView {
    @Override
    public void step(String sentence) {
      print(Words.safe(sentence));
    }

    @Override
    public void warning(String sentence) {
      print(terminal.style().alarm(Words.safe(sentence)));
    }

    @Override
    public void stored(StoreAnswer dataset) {
      DatasetText.stored(dataset).forEach(this::print);
    }

    private void print(String text) {
      terminal.printWrapped(text, 0);
    }
  }

  record Json(TerminalOutput terminal) implements PreparationView {
    @Override
    public void step(String sentence) {
      terminal.printJson(StreamEventJsonLines.bare("step").put("message", sentence));
    }

    @Override
    public void warning(String sentence) {
      terminal.printJson(StreamEventJsonLines.bare("warning").put("message", sentence));
    }

    @Override
    public void stored(StoreAnswer dataset) {
      terminal.printJson(StreamEventJsonLines.named("dataset", dataset));
    }
  }
}
