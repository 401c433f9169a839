package io.trainyard.cli.dataset;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "versions", mixinStandardHelpOptions = true)
public final class DatasetVersionsCommand extends ClusterCommand {

  @Parameters(paramLabel = "DATASET", descriptionKey = "reference.dataset")
  private String dataset = "";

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
          context.times().ago(version.storedAt()),
          DatasetText.changes(version));
    }
    return answer(versions, table, "");
  }
}
