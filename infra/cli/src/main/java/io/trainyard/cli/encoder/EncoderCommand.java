package io.trainyard.cli.encoder;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.CommandGroup;
import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.encoder.Encoder;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(name = "encoder", mixinStandardHelpOptions = true)
public final class EncoderCommand extends CommandGroup {
  public static CommandLine with(CommandContext context) {
    return new CommandLine(new EncoderCommand())
        .addSubcommand(new EncoderListCommand(context))
        .addSubcommand(new EncoderFetchCommand(context))
        .addSubcommand(new EncoderCancelCommand(context));
  }

  /** Throws a UsageException that lists the encoders. */
  static Encoder parse(String name) {
    return UsageException.ifRefused(() -> Encoder.parse(name.toLowerCase(Locale.ROOT)));
  }
}
