package io.trainyard.cli.encoder;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.encoder.EncoderView;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "cancel", mixinStandardHelpOptions = true)
final class EncoderCancelCommand extends ClusterCommand {
  @Parameters(paramLabel = "ENCODER", descriptionKey = "encoder")
  private String name = "";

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
    return answer(after, Words.safe(sentence));
  }
}
