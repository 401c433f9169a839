package io.trainyard.cli.encoder;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.EncoderView;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard encoder cancel}: ends the download of weights. */
@Command(name = "cancel", mixinStandardHelpOptions = true)
final class EncoderCancelCommand extends ClusterCommand {
  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "ENCODER", descriptionKey = "encoder")
  private String name;

  EncoderCancelCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    String key = EncoderCommand.parse(name).key();
    EncoderView after = context.client().encoders().cancel(key);
    String sentence =
        Objects.requireNonNullElse(
            after.error(), "The weights of " + key + " are not being downloaded.");
    context.terminal().printSentences(json, after, List.of(Words.safe(sentence)));
    return ExitCode.OK;
  }
}
