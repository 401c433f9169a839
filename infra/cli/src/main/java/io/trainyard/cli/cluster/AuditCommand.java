package io.trainyard.cli.cluster;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.cluster.AuditReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

@Command(name = "audit", mixinStandardHelpOptions = true)
public final class AuditCommand extends ClusterCommand {

  @Option(names = "--waiting", paramLabel = "MINUTES", defaultValue = "10")
  private int minutes;

  public AuditCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    AuditReport report = context.client().cluster().audit(minutes);
    TerminalOutput terminal = context.terminal();
    terminal.printResult(json, report, new AuditText(report).lines(terminal.style()));
    return report.ok() ? ExitCode.OK : ExitCode.SOFTWARE;
  }
}
