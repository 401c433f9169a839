package io.trainyard.cli.doctor;

import io.trainyard.cli.ChosenCluster;
import io.trainyard.cli.Console;
import io.trainyard.cli.DesktopCommand;
import io.trainyard.cli.ProgramVersion;
import io.trainyard.cli.TerminalOutput;
import io.trainyard.localcluster.doctor.CheckStatus;
import io.trainyard.localcluster.doctor.DoctorChecks;
import io.trainyard.localcluster.doctor.DoctorFinding;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard doctor}: checks whether this computer can run Trainyard, and suggests fixes. */
@Command(name = "doctor", mixinStandardHelpOptions = true)
public final class DoctorCommand implements Callable<Integer> {
  private static final String MORE_TO_COME = "  ...";

  private final Console console;
  private final ChosenCluster cluster;

  @Option(names = "--json")
  private boolean json;

  @Option(names = "--network")
  private boolean network;

  public DoctorCommand(Console console, ChosenCluster cluster) {
    this.console = console;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws InterruptedException {
    TerminalOutput commandOutput = TerminalOutput.of(console);
    String program = ProgramVersion.ofThisProcess().text();
    DoctorReport report =
        json ? report(program, commandOutput) : printFindings(program, commandOutput);
    return report.status() == CheckStatus.FAILS ? ExitCode.SOFTWARE : ExitCode.OK;
  }

  private DoctorReport report(String program, TerminalOutput commandOutput)
      throws InterruptedException {
    List<DoctorFinding> findings = doctor(finding -> {}).examine(network);
    DoctorReport report = DoctorReport.of(program, findings);
    commandOutput.printJson(report);
    return report;
  }

  /** Prints each finding at once. */
  private DoctorReport printFindings(String program, TerminalOutput commandOutput)
      throws InterruptedException {
    int width = commandOutput.interactive() ? commandOutput.width().getAsInt() : Integer.MAX_VALUE;
    DoctorText text = new DoctorText(commandOutput.style(), commandOutput.unicode(), width);
    commandOutput.print(program);
    commandOutput.print("");
    DoctorReport report =
        DoctorReport.of(
            program, doctor(finding -> show(finding, text, commandOutput)).examine(network));
    commandOutput.redraw("");
    commandOutput.print("");
    commandOutput.print(text.end(report));
    return report;
  }

  private static void show(DoctorFinding finding, DoctorText text, TerminalOutput commandOutput) {
    commandOutput.redraw("");
    text.lines(finding).forEach(commandOutput::print);
    commandOutput.redraw(MORE_TO_COME);
  }

  private DoctorChecks doctor(java.util.function.Consumer<DoctorFinding> listener) {
    boolean hasScreen = DesktopCommand.canOpen(console);
    return new DoctorChecks(console.environment(), cluster.kind(), hasScreen, listener);
  }
}
