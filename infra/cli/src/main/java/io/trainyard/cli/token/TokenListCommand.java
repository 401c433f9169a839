package io.trainyard.cli.token;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.token.TokenList;
import io.trainyard.contract.token.TokenView;
import java.util.Objects;
import picocli.CommandLine.Command;

@Command(name = "list", mixinStandardHelpOptions = true)
public final class TokenListCommand extends ClusterCommand {
  public TokenListCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    TokenList tokens = context.client().tokens().list();
    Table table = new Table("ID", "~NAME", "~LABEL", "CREATED");
    for (TokenView token : tokens.tokens()) {
      table.row(
          token.id(),
          token.name(),
          Objects.requireNonNullElse(token.label(), "(all models)"),
          context.times().ago(token.createdAt()));
    }
    return answer(
        tokens, table, "There are no predict tokens. `trainyard token create NAME` creates one.");
  }
}
