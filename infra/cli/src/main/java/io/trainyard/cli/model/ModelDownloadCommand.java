package io.trainyard.cli.model;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.model.ModelView;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard model download}: downloads a model and checks that it is complete. */
@Command(name = "download", mixinStandardHelpOptions = true)
public final class ModelDownloadCommand extends ModelFileCommand {
  @Option(names = "--stored")
  private boolean stored;

  public ModelDownloadCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    var client = context.client();
    ModelView view = ModelLookup.find(client, model);
    Path destination = destination(view, ".zip");
    if (stored) {
      client.models().download(view.id(), destination, TransferProgress.NONE);
    } else {
      client.models().downloadWithEncoder(view.id(), destination, TransferProgress.NONE);
    }
    answer(Map.of("modelId", view.id(), "file", destination.toString()), saved(view, destination));
    HistoryNotice.print(context.terminal(), Stream.of(view));
    return ExitCode.OK;
  }
}
