package io.trainyard.cli.dataset;

import io.trainyard.cli.CommandContext;
import io.trainyard.contract.codec.Words;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard dataset discard}: deletes an upload that is not published. */
@Command(
    name = "discard",
    mixinStandardHelpOptions = true,
    description = "Discard an upload that is not published yet.",
    footerHeading = "%nExample:%n",
    footer = "  trainyard dataset discard 5d0c7a91e2b64f38")
public final class UploadDiscardCommand implements Callable<Integer> {
  private final CommandContext context;

  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(
      paramLabel = "UPLOAD",
      description = "The id of the upload; see `trainyard dataset uploads`.")
  private String upload;

  public UploadDiscardCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    context.client().datasets().discard(upload);
    context.terminal().print("Upload " + Words.safe(upload) + " was discarded.");
    return ExitCode.OK;
  }
}
