package io.trainyard.cli.token;

import static io.trainyard.cli.command.ClusterCommand.JSON_HELP;

import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.model.HistoryNotice;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.Table;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenList;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard token}: prints the access token, or the path of its header file. */
@Command(name = "token", mixinStandardHelpOptions = true)
public final class TokenCommand implements Callable<Integer> {
  private final CommandContext context;

  @Option(names = "--header")
  private boolean header;

  public TokenCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    ClusterAccess cluster = context.cluster();
    context.terminal().print(header ? cluster.headerFile().toString() : cluster.token());
    return ExitCode.OK;
  }

  /** Prints only the secret on standard output, for scripts. */
  @Command(name = "create", mixinStandardHelpOptions = true)
  void create(
      @Parameters(paramLabel = "NAME", descriptionKey = "name") String name,
      @Option(names = "--label", paramLabel = "LABEL") @Nullable String label,
      @Option(names = "--json", description = JSON_HELP) boolean json) {
    TokenRequest request = UsageException.ifRefused(() -> new TokenRequest(name, label));
    TrainyardClient client = context.client();
    List<ModelView> allowed =
        client.models().list().models().stream()
            .filter(model -> label == null || model.labels().contains(label))
            .toList();
    NewToken created = client.tokens().create(request);
    TerminalOutput terminal = context.terminal();
    terminal.printResult(json, created, List.of(created.secret()));
    if (!json) {
      terminal.notice(
          "Copy the token now; it cannot be shown again. Send it as `Authorization: Bearer TOKEN` to");
      terminal.notice(
          "  "
              + client.master().resolve(Route.MODEL_PREDICT.with(label == null ? "MODEL" : label)));
    }
    HistoryNotice.print(terminal, allowed.stream());
    if (label != null && allowed.isEmpty()) {
      terminal.notice(
          "No model has this label yet. `trainyard model label last "
              + label
              + "` gives it to the newest.");
    }
  }

  @Command(name = "list", mixinStandardHelpOptions = true)
  void list(@Option(names = "--json", description = JSON_HELP) boolean json) {
    TokenList tokens = context.client().tokens().list();
    Table table = new Table("ID", "~NAME", "~LABEL", "CREATED");
    for (TokenView token : tokens.tokens()) {
      table.row(
          token.id(),
          token.name(),
          Objects.requireNonNullElse(token.label(), "(all models)"),
          context.times().ago(token.createdAt()));
    }
    context
        .terminal()
        .printList(
            json,
            tokens,
            table,
            "There are no predict tokens. `trainyard token create NAME` creates one.");
  }

  @Command(name = "revoke", mixinStandardHelpOptions = true)
  void revoke(@Parameters(paramLabel = "ID|NAME", descriptionKey = "id-name") String token) {
    context.client().tokens().revoke(token);
    context.terminal().printSentence("The token \"" + Words.printable(token) + "\" was revoked.");
  }
}
