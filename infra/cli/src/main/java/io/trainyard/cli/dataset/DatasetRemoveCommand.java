package io.trainyard.cli.dataset;

import io.trainyard.cli.CommandContext;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard dataset rm}: removes a dataset that no run uses. */
@Command(
    name = "rm",
    mixinStandardHelpOptions = true,
    description = {
      "Remove a dataset.",
      "This cannot be undone. The command fails if an unfinished run uses the dataset.",
      "If a dataset has several names, giving a name removes only that name; giving the id removes"
          + " the dataset."
    },
    footerHeading = "%nExample:%n",
    footer = "  trainyard dataset rm fashion")
public final class DatasetRemoveCommand implements Callable<Integer> {
  private final CommandContext context;

  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "DATASET", description = DatasetCommand.REFERENCE)
  private String dataset;

  public DatasetRemoveCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    var datasets = context.client().datasets();
    DatasetView view = datasets.find(dataset);
    boolean onlyTheName = view.hasName(dataset) && !view.otherNames().isEmpty();
    datasets.remove(onlyTheName ? dataset : view.id());
    context
        .terminal()
        .print(
            Words.safe(
                onlyTheName
                    ? "The name %s was removed. The dataset stays as %s."
                        .formatted(dataset, DatasetText.names(view.withoutName(dataset)))
                    : "Dataset %s was removed.".formatted(DatasetText.names(view))));
    return ExitCode.OK;
  }
}
