package io.trainyard.cli.dataset;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.DatasetNames;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(name = "rm", mixinStandardHelpOptions = true)
public final class DatasetRemoveCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "DATASET", descriptionKey = "reference.dataset")
  private String reference = "";

  public DatasetRemoveCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    var datasets = context.client().datasets();
    DatasetView view = datasets.find(reference);
    String dataset = DatasetNames.inFull(reference, view);
    boolean onlyTheName = view.hasName(dataset) && !view.otherNames().isEmpty();
    // An id means one version, and a name all of them.
    boolean all = view.hasName(dataset) && view.version() != null;
    datasets.remove(onlyTheName || all ? dataset : view.id());
    boolean one = !all && (view.version() != null || dataset.equals(view.versionName()));
    String removed =
        one ? view.versionName() : DatasetText.names(view) + (all ? " with all its versions" : "");
    context
        .terminal()
        .print(
            Words.safe(
                onlyTheName
                    ? "The name %s was removed. The dataset stays as %s."
                        .formatted(dataset, DatasetText.names(view.withoutName(dataset)))
                    : "Dataset %s was removed.".formatted(removed)));
    return ExitCode.OK;
  }
}
