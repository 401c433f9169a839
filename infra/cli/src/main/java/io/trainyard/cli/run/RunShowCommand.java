package io.trainyard.cli.run;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.client.DatasetNames;
import io.trainyard.contract.run.RunView;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard show}: shows the details of a run. */
@Command(
    name = "show",
    mixinStandardHelpOptions = true,
    description = {
      "Show the settings, attempts and result of a run, with the accuracy of each class.",
      "An attempt is one execution by one worker. If the worker fails, the run gets another one."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  trainyard show last", "  trainyard show 3f2a --json"})
public final class RunShowCommand extends ClusterCommand {
  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "RUN", description = RunLookup.DESCRIPTION)
  private String run;

  public RunShowCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    var client = context.client();
    RunView view = client.runs().find(RunLookup.find(client, run).runId());
    if (json) {
      context.terminal().printJson(view);
    } else {
      String dataset = DatasetNames.load(client.datasets(), Stream.of(view.dataset())).of(view);
      new RunDetailsPrinter(view, context, dataset, ClassAccuracyText.namesOf(view, client))
          .print();
    }
    return ExitCode.OK;
  }
}
