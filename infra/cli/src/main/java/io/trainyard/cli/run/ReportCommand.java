package io.trainyard.cli.run;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.OutputFile;
import io.trainyard.cli.text.QuantityFormat;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "report", mixinStandardHelpOptions = true)
public final class ReportCommand extends ClusterCommand {
  @Parameters(paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  @Mixin private final OutputFile output = new OutputFile();

  @Option(names = "--with-ids")
  private boolean withIds;

  public ReportCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    var client = context.client();
    String id = RunLookup.find(client, run).runId();
    Path destination = output.orElse(Path.of("report-" + id.replaceAll("[^\\w-]", "_") + ".html"));

    client.runs().downloadReport(id, destination, withIds);
    String text =
        "The report was saved as %s (%s). It can contain items of the data."
            .formatted(destination, QuantityFormat.bytes(destination.toFile().length()));
    return answer(Map.of("runId", id, "file", destination.toString()), text);
  }
}
