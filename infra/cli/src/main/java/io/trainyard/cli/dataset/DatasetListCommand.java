package io.trainyard.cli.dataset;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.ListCommand;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.internal.label.LabelType;
import picocli.CommandLine.Command;

@Command(name = "list", mixinStandardHelpOptions = true)
public final class DatasetListCommand extends ListCommand {
  public DatasetListCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    DatasetList all = context.client().datasets().list();
    DatasetList datasets =
        new DatasetList(
            wanted(all.datasets(), DatasetView::submittedBy), all.storing(), all.earlierVersions());
    String empty = none("datasets", mine ? "" : "`trainyard dataset mnist` stores MNIST.");
    return answer(datasets, table(datasets), empty);
  }

  private Table table(DatasetList datasets) {
    Table table = new Table("ID", "~NAME", ">ITEMS", ">CLASSES", ">STORED", ">COPIES", "SINCE");
    for (DatasetView dataset : datasets.datasets()) {
      table.row(
          "%.12s".formatted(dataset.id()),
          DatasetText.names(dataset)
              + (dataset.version() == null ? "" : " (version " + dataset.versionNumber() + ")")
              + (dataset.synthetic() ? " (synthetic)" : ""),
          QuantityFormat.count(dataset.items()),
          LabelType.of(dataset).brief(),
          QuantityFormat.bytes(dataset.storedBytes()),
          Integer.toString(dataset.copies()),
          context.times().ago(dataset.storedAt()));
    }
    return table.withPeople(datasets.datasets(), DatasetView::submittedBy);
  }
}
