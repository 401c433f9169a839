package io.trainyard.cli.encoder;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.TerminalOutput;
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
@Command(
    name = "fetch",
    mixinStandardHelpOptions = true,
    description = {
      "Store the weights of encoders in the cluster, so that no run has to download them.",
      "The master downloads them from huggingface.co. For a computer without a network, save them with --to on another one, and read them with --from.",
      "The command starts the cluster if necessary. After Ctrl+C, a download continues; `trainyard encoder cancel` ends it."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  trainyard encoder fetch dinov2-small minilm",
      "  trainyard encoder fetch --to /media/stick/weights",
      "  trainyard encoder fetch --from /media/stick/weights"
    })
final class EncoderFetchCommand extends ClusterCommand {
  @Parameters(
      paramLabel = "ENCODER",
      arity = "0..*",
      description = "See `trainyard encoder list` (default: all; with --from, all in the folder).")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "FOLDER",
      description = "Take the files from this folder instead of downloading them.")
  private @Nullable Path from;

  @Option(
      names = "--to",
      paramLabel = "FOLDER",
      description = "Also save the files in this folder.")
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
    TrainyardClient client =
        context.cluster().ensureUp(json ? output.errorConsole() : output.console());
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
