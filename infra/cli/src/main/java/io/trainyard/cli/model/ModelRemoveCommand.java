package io.trainyard.cli.model;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.model.ModelView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard model rm}: removes a model, but not its run. */
@Command(name = "rm", mixinStandardHelpOptions = true)
public final class ModelRemoveCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "MODEL", descriptionKey = "model")
  private String model = "";

  public ModelRemoveCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    var client = context.client();
    ModelView found = ModelLookup.find(client, model);
    // The model's id could also mean an identical model of another person.
    client.models().remove(found.runId());
    context.terminal().printSentence("Model " + found.id() + " was removed.");
    return ExitCode.OK;
  }
}
