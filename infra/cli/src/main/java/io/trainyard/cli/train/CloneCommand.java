package io.trainyard.cli.train;

import io.trainyard.cli.CommandContext;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.contract.run.CloneRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard clone}: trains with the settings of a run and some changes. */
@Command(
    name = "clone",
    mixinStandardHelpOptions = true,
    description = "Create a run with the settings of another run, and change some of them.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  trainyard clone last --set learning-rate=0.0005 --set seed=7",
      "  trainyard clone 3f2a --set model=lstm --set tags=slow,baseline --detach"
    })
public final class CloneCommand implements Callable<Integer> {
  private final CommandContext context;

  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "RUN", description = RunLookup.DESCRIPTION)
  private String run;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = {
        "A setting of the new run: model, dataset, workers, name, priority, tags (A,B), or a"
            + " hyperparameter as in `trainyard train --help`, such as dropout=0.2. You can repeat"
            + " this option."
      })
  private Map<String, String> settings = new LinkedHashMap<>();

  @Mixin private final FollowOptions how = new FollowOptions();

  public CloneCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    CloneRequest changes = CloneSettings.of(settings);
    return new SubmitAndFollow(context, how)
        .run((client, view) -> client.runs().vary(RunLookup.find(client, run).runId(), changes));
  }
}
