package io.trainyard.cli.train;

import static java.util.Objects.requireNonNullElse;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.ModelTypeNames;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.text.LayerTable;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard layers}: shows the network that a run has, or that settings would give. */
@Command(name = "layers", mixinStandardHelpOptions = true)
public final class LayersCommand extends ClusterCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "TYPE|RUN",
      completionCandidates = ModelTypeNames.class,
      descriptionKey = "subject")
  private String subject = ModelType.AUTO;

  @Option(names = "--dataset", paramLabel = "DATASET")
  private @Nullable String dataset;

  private final HyperparameterOptions hyperparameters = new HyperparameterOptions();

  private LayersCommand(CommandContext context) {
    super(context);
  }

  /** The command with an option for each hyperparameter. */
  public static CommandLine with(CommandContext context) {
    LayersCommand command = new LayersCommand(context);
    CommandLine line = new CommandLine(command);
    command.hyperparameters.addTo(line.getCommandSpec());
    return line;
  }

  @Override
  public Integer call() {
    TaskRequest given = UsageException.ifRefused(this::request);
    NetworkPreview preview =
        namesType()
            ? context
                .ensureUp(json)
                .runs()
                .preview(ModelType.parseUnlessAuto(subject).orElse(null), given)
            : ofRun(given);
    if (json) {
      context.terminal().printJson(preview);
    } else if (preview.problem() == null) {
      print(preview);
    }
    if (preview.problem() != null) {
      throw new TrainyardException(preview.problem(), null);
    }
    return ExitCode.OK;
  }

  private TaskRequest request() {
    TaskRequest request = hyperparameters.request(dataset, null, null, null, null);
    LayerSettings.requireOneWay(request.additional());
    return request;
  }

  private boolean namesType() {
    return subject.equalsIgnoreCase(ModelType.AUTO)
        || Stream.of(ModelType.values()).map(ModelType::name).anyMatch(subject::equalsIgnoreCase);
  }

  /** States all settings of the run, so that the dataset's defaults do not replace any of them. */
  private NetworkPreview ofRun(TaskRequest given) {
    TrainyardClient client = context.client();
    RunView run = client.runs().find(RunLookup.find(client, subject).runId());
    if (run.script() != null) {
      throw new UsageException(
          "This run is a script. `trainyard show " + run.runId() + "` lists its layers.");
    }
    Hyperparameters own = run.training().hyperparameters();
    Map<String, Object> all = new HashMap<>();
    for (HyperparameterDefinition<?> known : HyperparameterCatalog.additional()) {
      Optional.ofNullable(run.work().setting(known.key()))
          .ifPresent(value -> all.put(known.key(), value));
    }
    TaskRequest request =
        new TaskRequest(
            requireNonNullElse(dataset, run.training().datasetReference()),
            requireNonNullElse(given.epochs(), own.epochs()),
            requireNonNullElse(given.batchSize(), own.batchSize()),
            requireNonNullElse(given.learningRate(), own.learningRate()),
            requireNonNullElse(given.seed(), own.seed()),
            null,
            null,
            null,
            null,
            LayerSettings.merged(all, given.additional()));
    return client.runs().preview(run.training().model(), request);
  }

  private static boolean endsInMap(NetworkPreview preview) {
    return preview.table().stream()
        .anyMatch(layer -> layer.kind().equals("output") && layer.outputShape().size() > 1);
  }

  private void print(NetworkPreview preview) {
    context.terminal().print(LayerTable.of(preview));
    context
        .terminal()
        .printSentence(
            "Training this %s for %s takes about %s."
                .formatted(
                    endsInMap(preview)
                        ? "detector"
                        : Encoder.of(Objects.requireNonNull(preview.hyperparameters())).isPresent()
                            ? "pretrained model"
                            : preview.model(),
                    QuantityFormat.count(
                        Objects.requireNonNull(preview.hyperparameters()).epochs(), "epoch"),
                    time(preview.expectedSeconds())));
  }

  private static String time(long seconds) {
    return seconds <= 100
        ? QuantityFormat.count(seconds, "second")
        : QuantityFormat.count(Math.round(seconds / 60.0), "minute");
  }
}
