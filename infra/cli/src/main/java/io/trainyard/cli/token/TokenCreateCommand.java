package io.trainyard.cli.token;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.model.HistoryNotice;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard token create}: prints only the secret on standard output, for scripts. */
@Command(name = "create", mixinStandardHelpOptions = true)
public final class TokenCreateCommand extends ClusterCommand {
  @Parameters(paramLabel = "NAME", descriptionKey = "name")
  private String name = "";

  @Option(names = "--label", paramLabel = "LABEL")
  private @Nullable String label;

  public TokenCreateCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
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
    return ExitCode.OK;
  }
}
