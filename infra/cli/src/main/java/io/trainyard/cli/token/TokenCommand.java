package io.trainyard.cli.token;

import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.command.CommandContext;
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
    return new CommandLine(new TokenCommand(context))
        .addSubcommand(new TokenCreateCommand(context))
        .addSubcommand(new TokenListCommand(context))
        .addSubcommand(new TokenRevokeCommand(context));
  }

  @Override
  public Integer call() {
    ClusterAccess cluster = context.cluster();
    context.terminal().print(header ? cluster.headerFile().toString() : cluster.token());
    return ExitCode.OK;
  }
}
