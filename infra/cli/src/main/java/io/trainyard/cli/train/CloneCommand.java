package io.trainyard.cli.train;

import io.trainyard.cli.CommandContext;
import io.trainyard.cli.UsageException;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.contract.run.CloneRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard clone}: trains with the settings of a run and some changes. */
@Command(name = "clone", mixinStandardHelpOptions = true)
public final class CloneCommand implements Callable<Integer> {
  private final CommandContext context;

  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "RUN", descriptionKey = "reference.run")
  private String run;

  @Option(names = "--set", paramLabel = "KEY=VALUE")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Option(names = "--dataset", paramLabel = "DATASET")
  private @Nullable String dataset;

  @Mixin private final FollowOptions how = new FollowOptions();

  public CloneCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (dataset != null && settings.put("dataset", dataset) != null) {
      throw new UsageException("Give either --dataset or --set dataset.");
    }
    CloneRequest changes = CloneSettings.of(settings);
    return new SubmitAndFollow(context, how, /* compares= */ dataset != null)
        .run((client, view) -> client.runs().vary(RunLookup.find(client, run).runId(), changes));
  }
}
