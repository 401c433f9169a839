package io.trainyard.cli.model;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.Improvement;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard model improvement}: says whether a model is better than an earlier one. */
@Command(name = "improvement", mixinStandardHelpOptions = true)
public final class ModelImprovementCommand extends ClusterCommand {

  @Parameters(paramLabel = "MODEL", descriptionKey = "reference.model")
  private String model = "";

  @Option(names = "--since", paramLabel = "MODEL")
  private @Nullable String since;

  public ModelImprovementCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    TrainyardClient client = context.client();
    String earlier = since == null ? null : ModelLookup.runId(client, since);
    Improvement found = client.models().improvement(ModelLookup.runId(client, model), earlier);
    return answer(found, Words.safe(found.sentence()));
  }
}
