package io.trainyard.cli.token;

import io.trainyard.cli.command.ActionCommand;
import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.codec.Words;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard token}: prints the access token, or the path of its header file. */
@Command(name = "token", mixinStandardHelpOptions = true)
public final class TokenCommand implements Callable<Integer> {
  private final CommandContext context;

  @Option(names = "--header")
  private boolean header;

  public TokenCommand(CommandContext context) {
    this.context = context;
  }

  public static CommandLine with(CommandContext context) {
    TokenCommand command = new TokenCommand(context);
    return new CommandLine(command)
        .addSubcommand(new TokenCreateCommand(context))
        .addSubcommand(new TokenListCommand(context))
        .addSubcommand("revoke", ActionCommand.of(context, "ID|NAME", "id-name", command::revoke));
  }

  private String revoke(String token) {
    context.client().tokens().revoke(token);
    return "The token \"" + Words.printable(token) + "\" was revoked.";
  }

  @Override
  public Integer call() {
    ClusterAccess cluster = context.cluster();
    context.terminal().print(header ? cluster.headerFile().toString() : cluster.token());
    return ExitCode.OK;
  }
}
