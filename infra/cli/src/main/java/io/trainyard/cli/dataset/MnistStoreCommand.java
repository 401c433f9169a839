package io.trainyard.cli.dataset;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.dataset.StoreAnswer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trainyard dataset mnist}: stores MNIST or synthetic digits. */
@Command(name = "mnist", mixinStandardHelpOptions = true)
public final class MnistStoreCommand extends ClusterCommand {
  @Option(names = "--synthetic")
  private boolean synthetic;

  public MnistStoreCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {

    DatasetStoreCall call =
        new DatasetStoreCall(context.client().datasets(), context.terminal()::notice);
    StoreAnswer stored = synthetic ? call.syntheticDigits() : call.mnist();
    return answer(stored, DatasetText.stored(stored));
  }
}
