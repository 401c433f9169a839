package io.trainyard.cli.run;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.text.ImprovementSentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.SettingChange;
import java.util.List;

/** Prints what advice changes in a run, and what an earlier change has brought. */
public record AdvicePrinter(TerminalOutput output, RunView run) {
  private static final int WIDTH = 80;
  private static final String INDENT = "    ";

  /** Prints a finding of a run without a result, with the commands that still apply. */
  void warn(Finding finding) {
    output.printWrapped(output.style().caution("Warning: " + Words.safe(finding.text())), 2);
    Remedy remedy =
        run.state().isTerminal() ? finding.remedy().withoutSteering() : finding.remedy();
    remedy(
        remedy,
        remedy.alternatives().stream().flatMap(way -> way.command(run.runId()).stream()).toList());
  }

  /** Prints the commands without wrapping them, so that they can be pasted. */
  void remedy(Remedy remedy, List<String> commands) {
    SettingChange.of(remedy, run).forEach(this::change);
    commands.forEach(command -> output.print(INDENT + command));
  }

  public void effect(RunChanges.Effect effect) {
    Improvement it = effect.improvement();
    String since = "run " + Words.printable(effect.sinceRunId());
    output.print(
        effect.settings().isEmpty()
            ? "The settings are those of " + since + "."
            : "Changed since " + since + ":");
    effect.settings().forEach(this::change);
    if (it != null && it.relevanceOrDefault().addsToVerdict()) {
      ImprovementSentences words = ImprovementSentences.PLAIN;
      output.printWrapped(
          output.style().bold(words.outcome(it) + ":") + " " + Words.safe(words.evidence(effect)),
          0);
    }
  }

  /** Long values, such as layers, stand below each other. */
  private void change(SettingChange change) {
    String arrow = output.unicode() ? "→ " : "-> ";
    String key = INDENT + Words.safe(change.key()) + " ";
    String before = Words.safe(change.before());
    String after = arrow + Words.safe(change.after());
    if ((key + before + after).length() < WIDTH) {
      output.print(key + before + " " + after);
    } else {
      output.printWrapped(key + before, key.length());
      output.printWrapped(" ".repeat(key.length() - arrow.length()) + after, key.length());
    }
  }
}
