package io.trainyard.cli.model;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.model.ModelLabel;
import io.trainyard.contract.model.ModelView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trainyard model label}: gives a model a label that only one model can have. */
@Command(name = "label", mixinStandardHelpOptions = true)
public final class ModelLabelCommand extends ClusterCommand {
  @Parameters(index = "0", paramLabel = "MODEL", descriptionKey = "reference.model")
  private String model = "";

  @Parameters(index = "1", paramLabel = "LABEL", descriptionKey = "label")
  private String label = "";

  public ModelLabelCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    ModelLabel.check(label);
    var client = context.client();
    ModelView found = ModelLookup.find(client, model);
    ModelView labelled = client.models().label(found.runId(), label);
    String text = "The model of run " + labelled.runId() + " now has the label " + label + ".";
    return answer(labelled, text);
  }
}
