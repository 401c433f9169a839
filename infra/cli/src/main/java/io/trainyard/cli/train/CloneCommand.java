package io.trainyard.cli.train;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trainyard clone}: trains with the settings of a run and some changes. */
@Command(name = "clone", mixinStandardHelpOptions = true)
public final class CloneCommand extends FollowCommand {
  private static final int MAX_NAMES = 200;

  @Option(names = "--set", paramLabel = "KEY=VALUE")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Option(names = "--dataset", paramLabel = "DATASET")
  private @Nullable String dataset;

  public CloneCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() throws InterruptedException {
    if (dataset != null && settings.put("dataset", dataset) != null) {
      throw new UsageException("Give either --dataset or --set dataset.");
    }
    CloneRequest changes = CloneSettings.of(settings);
    return new SubmitAndFollow(context, how, /* compares= */ dataset != null)
        .run((client, view) -> submit(client, findRun(), changes));
  }

  /** A model that is trained again gets the next number, so that both names stay usable. */
  private RunView submit(TrainyardClient client, RunView parent, CloneRequest changes) {
    String name = parent.name();
    if (dataset == null
        || changes.name() != null
        || name == null
        || parent.asTraining().stream().allMatch(own -> RunNames.isGenerated(name, own.model()))) {
      return client.runs().vary(parent.runId(), changes);
    }
    RunQuery alike = RunQuery.all(MAX_NAMES).with(name.replaceFirst("-\\d+$", ""));
    Stream<String> taken =
        client.runs().list(alike).runs().stream().map(RunView::name).filter(Objects::nonNull);
    settings.put("name", RunNames.ofClone(name, taken));
    return client.runs().vary(parent.runId(), CloneSettings.of(settings));
  }
}
