package io.trainyard.cli.train;

import io.trainyard.cli.dataset.DatasetText;
import io.trainyard.cli.run.StreamEventJsonLines;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.StoreAnswer;

/** Shows what happens before a run or a search exists. */
public record PreparationView(TerminalOutput terminal, boolean json) {
  void step(String sentence) {
    print("step", sentence, Words.safe(sentence));
  }

  void warning(String sentence) {
    print("warning", sentence, terminal.style().alarm(Words.safe(sentence)));
  }

  void stored(StoreAnswer dataset) {
    if (json) {
      terminal.printJson(StreamEventJsonLines.named("dataset", dataset));
    } else {
      DatasetText.stored(dataset).forEach(line -> terminal.printWrapped(line, 0));
    }
  }

  private void print(String event, String sentence, String styled) {
    if (json) {
      terminal.printJson(StreamEventJsonLines.bare(event).put("message", sentence));
    } else {
      terminal.printWrapped(styled, 0);
    }
  }
}
