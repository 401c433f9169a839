package io.trainyard.cli.transfer;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.OutputFile;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.model.HistoryNotice;
import io.trainyard.cli.model.ModelLookup;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.Export;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.transfer.ExportIndex;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard export}: writes a file that another cluster can import. */
@Command(name = "export", mixinStandardHelpOptions = true)
public final class ExportCommand extends ClusterCommand {
  private static final Path USUAL = Path.of("trainyard-export.zip");

  @Parameters(paramLabel = "RUN", arity = "0..*", descriptionKey = "reference.runs")
  private List<String> runs = List.of();

  @Option(names = "--model", paramLabel = "MODEL")
  private List<String> models = List.of();

  @Option(names = "--dataset", paramLabel = "DATASET")
  private List<String> datasets = List.of();

  @Option(names = "--with-datasets")
  private boolean withDatasets;

  @Option(names = "--with-ids")
  private boolean withIds;

  @Mixin private final OutputFile output = new OutputFile();

  public ExportCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    if (runs.isEmpty() && models.isEmpty() && datasets.isEmpty()) {
      throw new UsageException("Give runs, --model or --dataset to export.");
    }
    Path destination = output.orElse(USUAL);

    TrainyardClient client = context.client();
    List<String> named =
        models.stream().map(model -> ModelLookup.withoutLast(client, model)).toList();
    Export what = new Export(RunLookup.ids(client, runs), named, datasets, withDatasets, withIds);
    TerminalOutput terminal = context.terminal();
    ExportIndex index;
    try (TransferProgressLine line =
        new TransferProgressLine(terminal, !json, "Exporting", "Checking the file ...")) {
      index = client.transfers().export(what, destination, line);
    }
    String size = QuantityFormat.bytes(destination.toFile().length());
    String text = "Exported %s to %s (%s).".formatted(contents(index), destination, size);
    terminal.printResult(json, report(index, destination), List.of(text));
    if (!index.omittedColumns().isEmpty()) {
      terminal.notice(
          "The file lacks the columns that no model uses: %s. To include them, add --with-ids."
              .formatted(Words.some(index.omittedColumns(), 10)));
    }
    HistoryNotice.print(
        terminal,
        client.models().list().models().stream()
            .filter(model -> index.runs().contains(model.runId())));
    return ExitCode.OK;
  }

  private static Map<String, Object> report(ExportIndex index, Path destination) {
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("file", destination.toString());
    report.put("bytes", destination.toFile().length());
    report.put("runs", index.runs());
    report.put("datasets", index.datasets());
    report.put("omittedColumns", index.omittedColumns());
    return report;
  }

  private static String contents(ExportIndex index) {
    int found = index.runs().size();
    int data = index.datasets().size();
    String first = QuantityFormat.count(found, "run");
    String second = QuantityFormat.count(data, "dataset");
    return found == 0 ? second : data == 0 ? first : first + " and " + second;
  }
}
