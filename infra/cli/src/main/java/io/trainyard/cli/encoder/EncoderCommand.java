package io.trainyard.cli.encoder;

import static io.trainyard.cli.command.ClusterCommand.JSON_HELP;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "encoder", mixinStandardHelpOptions = true, addMethodSubcommands = false)
public final class EncoderCommand extends CommandGroup {
  private final CommandContext context;

  private EncoderCommand(CommandContext context) {
    this.context = context;
  }

  public static CommandLine with(CommandContext context) {
    return inOrder(new EncoderCommand(context), "list", "fetch", "cancel");
  }

  @Command(name = "list", mixinStandardHelpOptions = true)
  void list(@Option(names = "--json", description = JSON_HELP) boolean json) {
    EncoderList list = context.client().encoders().list();
    Table table = new Table("ENCODER", "FOR", ">SIZE", "LICENCE", "WEIGHTS");
    for (EncoderView encoder : list.encoders()) {
      table.row(
          encoder.name(),
          lowerCase(encoder.input()),
          QuantityFormat.bytes(encoder.bytes()),
          encoder.licence(),
          state(encoder));
    }
    context.terminal().printList(json, list, table, "This cluster knows no encoders.");
    if (!json) {
      list.encoders().stream()
          .flatMap(encoder -> Stream.ofNullable(encoder.error()))
          .forEach(error -> context.terminal().printSentence(Words.safe(error)));
    }
  }

  private static String state(EncoderView encoder) {
    String state = lowerCase(encoder.state());
    return encoder.state().isFetching()
        ? state + ", " + 100 * encoder.doneBytes() / encoder.bytes() + " %"
        : state;
  }

  private static String lowerCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Brings weights into the cluster, and from there to a folder. */
  @Command(name = "fetch", mixinStandardHelpOptions = true)
  void fetch(
      @Parameters(arity = "0..*", paramLabel = "ENCODER", descriptionKey = "encoder")
          @Nullable List<String> names,
      @Option(names = "--from", paramLabel = "FOLDER") @Nullable Path from,
      @Option(names = "--to", paramLabel = "FOLDER") @Nullable Path to,
      @Option(names = "--json", description = JSON_HELP) boolean json)
      throws InterruptedException {
    List<Encoder> named =
        names == null ? List.of() : names.stream().map(EncoderCommand::parse).distinct().toList();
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
        output.printSentence(sentence(encoder, to));
      }
    }
    if (json) {
      output.printJson(new EncoderList(stored));
    }
  }

  private static String sentence(Encoder encoder, @Nullable Path to) {
    return "%s (%s, %s) is stored in the cluster%s."
        .formatted(
            encoder.key(),
            QuantityFormat.bytes(encoder.bytes()),
            encoder.licence(),
            to == null ? "" : " and in " + Words.safe(to.toString()));
  }

  @Command(name = "cancel", mixinStandardHelpOptions = true)
  void cancel(
      @Parameters(paramLabel = "ENCODER", descriptionKey = "encoder") String name,
      @Option(names = "--json", description = JSON_HELP) boolean json) {
    String key = parse(name).key();
    EncoderView after = context.client().encoders().cancel(key);
    String sentence =
        Objects.requireNonNullElse(
            after.error(), "The weights of " + key + " are not being downloaded.");
    context.terminal().printSentences(json, after, List.of(Words.safe(sentence)));
  }

  /** Throws a UsageException that lists the encoders. */
  private static Encoder parse(String name) {
    return UsageException.ifRefused(() -> Encoder.parse(name.toLowerCase(Locale.ROOT)));
  }
}
