package io.trainyard.cli.transfer;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.contract.transfer.ImportAnswer.ImportedDataset;
import io.trainyard.contract.transfer.ImportAnswer.ImportedRun;
import io.trainyard.system.script.events.EventRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard import}: imports an export, or TensorBoard's event files. */
@Command(name = "import", mixinStandardHelpOptions = true)
public final class ImportCommand extends ClusterCommand {
  @Parameters(paramLabel = "PATH", descriptionKey = "file")
  private Path file = Path.of("");

  public ImportCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (Files.isDirectory(file) || (Files.exists(file) && EventRuns.isEventFile(file))) {
      new EventFolderImport(context, file, json).run();
      return ExitCode.OK;
    }
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UsageException("The file \"" + file + "\" does not exist or cannot be read.");
    }
    TerminalOutput terminal = context.terminal();
    ImportAnswer answer;
    try (TransferProgressLine line =
        new TransferProgressLine(
            terminal, !json, "Uploading", "The master checks and stores the file ...")) {
      answer = context.client().transfers().take(file, line);
    }
    if (json) {
      terminal.printJson(answer);
    } else {
      answer.datasets().forEach(dataset -> terminal.print(sentence(dataset)));
      answer.runs().forEach(run -> terminal.print(sentence(run)));
    }
    return ExitCode.OK;
  }

  private static String sentence(ImportedDataset dataset) {
    return "Dataset " + Words.printable(dataset.name()) + " " + done(dataset.status()) + ".";
  }

  private static String sentence(ImportedRun run) {
    String name = run.name();
    String known = name == null ? "" : " (" + Words.printable(name) + ")";
    String elsewhere =
        run.runId().equals(run.exportedAs())
            ? ""
            : "; its old id " + run.exportedAs() + " is already in use";
    String labels =
        run.labelsKept().isEmpty()
            ? ""
            : "; another model keeps the label " + String.join(", ", run.labelsKept());
    return "Run " + run.runId() + known + " " + done(run.status()) + elsewhere + labels + ".";
  }

  static String done(String status) {
    return status.equals(ImportAnswer.PRESENT) ? "was there already" : "was imported";
  }
}
