package io.trainyard.cli.dataset;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.TerminalOutput;
import io.trainyard.contract.dataset.StoreAnswer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard dataset mnist}: stores MNIST or synthetic digits. */
@Command(
    name = "mnist",
    mixinStandardHelpOptions = true,
    description = {
      "Store MNIST from the folder in TRAINYARD_MNIST_DIR, the cache or a public mirror.",
      "Set TRAINYARD_MNIST_DIR before the cluster starts."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  trainyard dataset mnist", "  trainyard dataset mnist --synthetic"})
public final class MnistStoreCommand extends ClusterCommand {
  @Option(
      names = "--synthetic",
      description = "Instead, generate and store the dataset synthetic-digits.")
  private boolean synthetic;

  public MnistStoreCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    TerminalOutput commandOutput = context.terminal();
    DatasetStoreCall call =
        new DatasetStoreCall(context.client().datasets(), commandOutput::notice);
    StoreAnswer stored = synthetic ? call.syntheticDigits() : call.mnist();
    commandOutput.printSentences(json, stored, DatasetText.stored(stored));
    return ExitCode.OK;
  }
}
