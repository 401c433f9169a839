package io.trainyard.cli.encoder;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

@Command(name = "list", mixinStandardHelpOptions = true)
final class EncoderListCommand extends ClusterCommand {
  EncoderListCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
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
    return ExitCode.OK;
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
}
