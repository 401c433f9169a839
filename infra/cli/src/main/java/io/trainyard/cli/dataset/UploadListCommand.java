package io.trainyard.cli.dataset;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.internal.label.LabelType;
import picocli.CommandLine.Command;

@Command(name = "uploads", mixinStandardHelpOptions = true)
public final class UploadListCommand extends ClusterCommand {
  public UploadListCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    UploadList uploads = context.client().datasets().uploads();
    String empty = "There are no uploads. `trainyard dataset add --preview` creates one.";
    return answer(uploads, table(uploads), empty);
  }

  private Table table(UploadList uploads) {
    Table table = new Table("ID", "~NAME", ">ITEMS", ">CLASSES", ">FAULTS", "SINCE");
    for (StagedUpload upload : uploads.uploads()) {
      table.row(
          upload.id(),
          upload.name(),
          QuantityFormat.count(upload.preview().items()),
          LabelType.of(upload.preview()).brief(),
          QuantityFormat.count(upload.preview().faults()),
          context.times().ago(upload.stagedAt()));
    }
    return table;
  }
}
