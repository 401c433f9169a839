package io.trainyard.cli.dataset;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.codec.Words;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(name = "discard", mixinStandardHelpOptions = true)
public final class UploadDiscardCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "UPLOAD", descriptionKey = "upload")
  private String upload = "";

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
