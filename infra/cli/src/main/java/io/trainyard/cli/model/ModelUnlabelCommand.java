package io.trainyard.cli.model;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.model.ModelLabel;
import io.trainyard.contract.model.ModelView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "unlabel", mixinStandardHelpOptions = true)
public final class ModelUnlabelCommand extends ClusterCommand {
  @Parameters(paramLabel = "LABEL", descriptionKey = "label")
  private String label = "";

  public ModelUnlabelCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    ModelLabel.check(label);
    var client = context.client();
    ModelView bearer = ModelLookup.labelled(client, label);
    ModelView without = client.models().unlabel(bearer.runId(), label);
    String text = "The model of run " + without.runId() + " no longer has the label " + label + ".";
    return answer(without, text);
  }
}
