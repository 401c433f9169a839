package io.trainyard.cli.token;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.codec.Words;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(name = "revoke", mixinStandardHelpOptions = true)
public final class TokenRevokeCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "ID|NAME", descriptionKey = "id-name")
  private String token = "";

  public TokenRevokeCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    context.client().tokens().revoke(token);
    context.terminal().printSentence("The token \"" + Words.printable(token) + "\" was revoked.");
    return ExitCode.OK;
  }
}
