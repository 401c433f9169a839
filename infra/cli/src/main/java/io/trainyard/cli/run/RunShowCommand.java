package io.trainyard.cli.run;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.text.VerdictSentences;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Assessment;
import java.util.stream.Stream;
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
    if (json) {
      return answer(view);
    }
    String dataset = datasetNames(Stream.of(view.dataset())).of(view);
    RunResult result = view.result();
    Assessment assessment = result == null ? null : printVerdict(view, result).current();
    new RunDetailsPrinter(view, context, dataset, assessment).print();
    return ExitCode.OK;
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
