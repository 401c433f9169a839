package io.trainyard.cli.dataset;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.TerminalOutput;
import io.trainyard.contract.dataset.StoreAnswer;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard dataset publish}: makes an upload available as a dataset. */
@Command(name = "publish", mixinStandardHelpOptions = true)
public final class UploadPublishCommand extends ClusterCommand {
  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "UPLOAD", descriptionKey = "upload")
  private String upload;

  @Option(names = "--yes")
  private boolean yes;

  public UploadPublishCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    StoreAnswer stored = publish(context, upload, yes, json);
    context.terminal().printSentences(json, stored, DatasetText.stored(stored));
    return ExitCode.OK;
  }

  /** Publishes an upload, and meanwhile shows the progress on a terminal. */
  static StoreAnswer publish(
      CommandContext context, String id, boolean leaveOutFaults, boolean json)
      throws InterruptedException {
    TerminalOutput output = context.terminal();
    Consumer<String> progress = json ? step -> {} : output::redraw;
    try {
      return new DatasetStoreCall(context.client().datasets(), progress)
          .publish(id, leaveOutFaults);
    } finally {
      progress.accept("");
    }
  }
}
