package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.run.AssessmentPrinter;
import io.trainyard.cli.run.RunText;
import io.trainyard.cli.text.HyperparameterText;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.facts.ComputerSentences;
import io.trainyard.contract.internal.facts.TrainingSentences;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import java.util.stream.Stream;

/** Prints the last lines of {@code trainyard train}. */
record TrainResultPrinter(CommandContext context) {
  private static final int LABEL_WIDTH = "Model: ".length();

  void print(RunView run) {
    RunResult result = run.result();
    if (result == null) {
      sentence(ending(run));
      context.terminal().print("Log:   trainyard logs " + run.runId());
    } else {
      result(run, result);
    }
    context.cluster().memoryBytes().ifPresent(bytes -> sentence(memory(bytes)));
  }

  private void result(RunView run, RunResult result) {
    TrainingSentences text = new TrainingSentences(Sentences.PLAIN, run);
    sentence("Run " + run.runId() + " " + context.terminal().style().state(run.state()) + ".");
    AssessmentPrinter.of(context, run, result).print();
    if (!run.training().hyperparameters().additional().isEmpty()) {
      labelled("Also:  " + HyperparameterText.of(run.training().hyperparameters().additional()));
    }
    if (result.bestEpoch() != null || TrainingSentences.stoppedEarly(run)) {
      sentence("The run " + text.epochs() + ".");
    }
    labelled("Time:  " + text.time());
    Stream.concat(
            ComputerSentences.PLAIN.speedUp(run).stream(),
            ComputerSentences.PLAIN.work(result.computers()).stream())
        .forEach(sentence -> labelled("       " + Words.safe(sentence)));
    labelled("Model: " + result.modelId());
    labelled("       " + text.modelSize() + "; `trainyard model download last` saves it as a file");
    labelled("More:  `trainyard report last` saves the charts and the worst mistakes");
  }

  private String ending(RunView run) {
    RunError error = run.error();
    String why = error == null ? run.reason() : error.message() + " (" + error.code() + ")";
    return "Run " + run.runId() + " " + RunText.state(run.state(), why, context.terminal().style());
  }

  private static String memory(long bytes) {
    return "Trainyard continues to run and uses "
        + QuantityFormat.bytes(bytes)
        + " of memory. `trainyard down` stops it and keeps its data.";
  }

  private void sentence(String text) {
    context.terminal().printWrapped(text, 0);
  }

  private void labelled(String text) {
    context.terminal().printWrapped(text, LABEL_WIDTH);
  }
}
