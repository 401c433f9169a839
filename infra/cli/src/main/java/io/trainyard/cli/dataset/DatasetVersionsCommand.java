package io.trainyard.cli.dataset;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard dataset versions}: lists the versions of a dataset. */
@Command(name = "versions", mixinStandardHelpOptions = true)
public final class DatasetVersionsCommand extends ClusterCommand {

  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "DATASET", descriptionKey = "reference.dataset")
  private String dataset;

  public DatasetVersionsCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    DatasetList versions = context.client().datasets().versions(dataset);
    Table table = new Table("VERSION", "ID", ">ITEMS", "SINCE", "~CHANGES");
    for (DatasetView version : versions.datasets()) {
      table.row(
          version.versionName(),
          "%.12s".formatted(version.id()),
          QuantityFormat.count(version.items()),
          new TimeFormat(context.clock()).ago(version.storedAt()),
          DatasetText.changes(version));
    }
    context.terminal().printList(json, versions, table, "");
    return ExitCode.OK;
  }
}
