package io.trainyard.cli.dataset;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.dataset.StoreAnswer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "publish", mixinStandardHelpOptions = true)
public final class UploadPublishCommand extends ClusterCommand {
  @Parameters(paramLabel = "UPLOAD", descriptionKey = "upload")
  private String upload = "";

  @Option(names = "--yes")
  private boolean yes;

  public UploadPublishCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    StoreAnswer stored = new DatasetUploader(context, json).publish(upload, yes);
    return answer(stored, DatasetText.stored(stored));
  }
}
