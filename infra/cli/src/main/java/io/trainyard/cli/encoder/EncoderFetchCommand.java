package io.trainyard.cli.encoder;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard encoder fetch}: brings weights into the cluster, and from there to a folder. */
@Command(name = "fetch", mixinStandardHelpOptions = true)
final class EncoderFetchCommand extends ClusterCommand {
  @Parameters(paramLabel = "ENCODER", arity = "0..*", descriptionKey = "encoder")
  private List<String> names = new ArrayList<>();

  @Option(names = "--from", paramLabel = "FOLDER")
  private @Nullable Path from;

  @Option(names = "--to", paramLabel = "FOLDER")
  private @Nullable Path to;

  EncoderFetchCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    List<Encoder> named = names.stream().map(EncoderCommand::parse).distinct().toList();
    EncoderFolder source = from == null ? null : new EncoderFolder(from);
    EncoderFolder destination = to == null ? null : EncoderFolder.create(to);
    List<Encoder> wanted =
        source != null ? source.select(named) : named.isEmpty() ? List.of(Encoder.values()) : named;
    TerminalOutput output = context.terminal();
    TrainyardClient client = context.ensureUp(json);
    WeightsTransfer transfer = new WeightsTransfer(client.encoders(), output, json);
    List<EncoderView> stored = new ArrayList<>();
    for (Encoder encoder : wanted) {
      stored.add(source == null ? transfer.fetch(encoder) : transfer.upload(encoder, source));
      if (destination != null) {
        transfer.save(encoder, destination);
      }
      if (!json) {
        output.printSentence(sentence(encoder));
      }
    }
    if (json) {
      output.printJson(new EncoderList(stored));
    }
    return ExitCode.OK;
  }

  private String sentence(Encoder encoder) {
    return "%s (%s, %s) is stored in the cluster%s."
        .formatted(
            encoder.key(),
            QuantityFormat.bytes(encoder.bytes()),
            encoder.licence(),
            to == null ? "" : " and in " + Words.safe(to.toString()));
  }
}
