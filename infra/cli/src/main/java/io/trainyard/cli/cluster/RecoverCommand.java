package io.trainyard.cli.cluster;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.Console;
import io.trainyard.contract.cluster.RecoveryReport;
import io.trainyard.contract.codec.Words;
import io.trainyard.localcluster.control.SupervisorOptions;
import io.trainyard.localcluster.doctor.DatabaseCheck;
import io.trainyard.localcluster.install.Installation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;

/** {@code trainyard recover}: replaces a broken database, and brings back models and datasets. */
@Command(name = "recover", mixinStandardHelpOptions = true)
public final class RecoverCommand extends ClusterCommand {
  private final Console console;
  private final ChosenCluster cluster;

  public RecoverCommand(Console console, ChosenCluster cluster, CommandContext context) {
    super(context);
    this.console = console;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Console progress = json ? context.terminal().errorConsole() : console;
    if (!cluster.isCompose()) {
      SupervisorOptions wanted = cluster.local().options();
      if (wanted.plan().topology().isEmbedded()) {
        new DatabaseCheck(console.home(), Installation.find())
            .restoreIfNeeded()
            .ifPresent(progress::print);
      }
      var _ = new LocalClusterStartup(progress).awaitReady(wanted);
    }
    RecoveryReport report = context.client().cluster().recover();
    answer(report, sentences(report));
    return report.lost().isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private static List<String> sentences(RecoveryReport report) {
    List<String> lines = new ArrayList<>();
    report.datasets().forEach(name -> lines.add("Recovered the dataset " + Words.safe(name) + "."));
    report.runs().forEach(run -> lines.add("Recovered a model as run " + run + "."));
    if (!report.runs().isEmpty()) {
      lines.add("Model files hold no names, labels or chosen thresholds; set these again.");
    }
    report.lost().forEach(what -> lines.add("Not recovered: " + Words.safe(what)));
    lines.add(
        report.lost().isEmpty()
            ? "All listed models and datasets are intact."
            : "Restore these from a backup, or remove them with `trainyard rm` and `trainyard dataset rm`.");
    if (report.leftovers().exist()) {
      lines.add(
          "Kept without an owner: "
              + PruneCommand.describe(report.leftovers())
              + ". See `trainyard prune`.");
    }
    return lines;
  }
}
