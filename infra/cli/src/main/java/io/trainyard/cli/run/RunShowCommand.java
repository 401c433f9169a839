package io.trainyard.cli.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.LayerTable;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.script.RunMedia;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(name = "show", mixinStandardHelpOptions = true)
public final class RunShowCommand extends ClusterCommand {
  @Parameters(paramLabel = "RUN", descriptionKey = "reference.run")
  private String run = "";

  public RunShowCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    var client = context.client();
    RunView view = client.runs().find(RunLookup.find(client, run).runId());
    Optional<RunNetwork> network =
        RunExtras.of(context, "the layers", runs -> runs.network(view.runId()))
            .map(all -> withOneSample(all, json ? Optional.empty() : all.citedSample()));
    Optional<RunChanges.Effect> effect = RunExtras.effect(context, view);
    Optional<RunMedia> media = RunExtras.media(context, view);
    if (json) {
      return answer(
          new ShownRun(view, network.orElse(null), effect.orElse(null), media.orElse(null)));
    }
    String dataset =
        context.datasetNames(json, view.asTraining().map(TrainingWork::dataset).stream()).of(view);
    RunResult result = view.result();
    Assessment assessment = result == null ? null : printVerdict(view, result).current();
    printAdvice(
        view,
        result == null ? network.map(RunNetwork::findings).orElse(List.of()) : List.of(),
        effect.orElse(null));
    new RunDetailsPrinter(view, context.terminal(), context.times(), dataset, assessment).print();
    media.filter(all -> !all.series().isEmpty()).ifPresent(this::printMedia);
    String unit = view.script() == null ? "iteration " : "step ";
    network.filter(known -> !known.layers().isEmpty()).ifPresent(known -> printLayers(known, unit));
    return ExitCode.OK;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ShownRun(
      @JsonUnwrapped RunView run,
      @Nullable RunNetwork network,
      RunChanges.@Nullable Effect effect,
      @Nullable RunMedia media) {}

  /** Takes the newest sample, unless a finding quotes the figures of another one. */
  private static RunNetwork withOneSample(RunNetwork all, Optional<NetworkSample> cited) {
    List<NetworkSample> one =
        cited.or(() -> all.samples().stream().reduce((earlier, later) -> later)).stream().toList();
    return new RunNetwork(all.runId(), all.inputShape(), all.layers(), one, all.findings());
  }

  private void printAdvice(
      RunView view, List<Finding> warnings, RunChanges.@Nullable Effect effect) {
    AdvicePrinter advice = new AdvicePrinter(context.terminal(), view);
    warnings.forEach(advice::warn);
    if (effect != null) {
      advice.effect(effect);
    }
    if (effect != null || !warnings.isEmpty()) {
      context.terminal().print("");
    }
  }

  private void printMedia(RunMedia media) {
    Table table = new Table("NAME", "KIND", ">STEPS", ">LAST STEP");
    for (RunMedia.Series series : media.series()) {
      table.row(
          series.name(),
          series.kind().name().toLowerCase(Locale.ROOT),
          QuantityFormat.count(series.steps().size()),
          QuantityFormat.count(series.steps().getLast()));
    }
    context.terminal().print("");
    context.terminal().print("Pictures, texts and histograms:");
    context.terminal().print(table);
  }

  private void printLayers(RunNetwork network, String unit) {
    String measured =
        network.samples().stream()
            .map(shown -> ", measured at " + unit + QuantityFormat.count(shown.iteration()))
            .collect(Collectors.joining());
    TerminalOutput terminal = context.terminal();
    Table table = LayerTable.of(network);
    terminal.print("");
    terminal.print("Layers" + measured + ":");
    terminal.print(terminal.interactive() ? terminal.fit(table) : table);
  }

  private Assessment printVerdict(RunView view, RunResult result) {
    AssessmentPrinter verdict = AssessmentPrinter.of(context, view, result);
    verdict.print();
    if (verdict.assessment().classes().size() == 2) {
      printThreshold(view.runId(), verdict.assessment());
    }
    return verdict.assessment();
  }

  private void printThreshold(String runId, Assessment assessment) {
    Double threshold;
    try {
      threshold = context.client().models().find(runId).threshold();
    } catch (TrainyardException e) {
      // The model was removed with its threshold, or the cluster does not answer any more.
      return;
    }
    if (threshold != null) {
      context.terminal().printWrapped(VerdictSentences.PLAIN.threshold(assessment, threshold), 0);
      context.terminal().print("");
    }
  }
}
