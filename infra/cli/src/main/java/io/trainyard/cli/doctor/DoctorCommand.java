package io.trainyard.cli.doctor;

import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.cluster.ProcessCommand;
import io.trainyard.cli.cluster.UnlistedDataNotice;
import io.trainyard.cli.command.ProgramVersion;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.window.DesktopCommand;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.doctor.CheckStatus;
import io.trainyard.localcluster.doctor.DoctorChecks;
import io.trainyard.localcluster.doctor.DoctorFinding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code trainyard doctor}: checks whether this computer can run Trainyard, and suggests fixes. */
@Command(name = "doctor", mixinStandardHelpOptions = true)
public final class DoctorCommand extends ProcessCommand {
  private static final String MORE_TO_COME = "  ...";

  @Option(names = "--json")
  private boolean json;

  @Option(names = "--network")
  private boolean network;

  public DoctorCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  @Override
  public Integer call() throws InterruptedException {
    TerminalOutput terminal = TerminalOutput.of(console);
    String program = ProgramVersion.text();
    DoctorReport report =
        json ? DoctorReport.of(program, examine(finding -> {})) : printFindings(program, terminal);
    if (json) {
      terminal.printJson(report);
    }
    return report.status() == CheckStatus.FAILS ? ExitCode.SOFTWARE : ExitCode.OK;
  }

  /** Prints each finding at once. */
  private DoctorReport printFindings(String program, TerminalOutput terminal)
      throws InterruptedException {
    int width = terminal.interactive() ? terminal.width().getAsInt() : Integer.MAX_VALUE;
    DoctorText text = new DoctorText(terminal.style(), terminal.unicode(), width);
    terminal.print(program);
    terminal.print("");
    DoctorReport report =
        DoctorReport.of(program, examine(finding -> show(finding, text, terminal)));
    terminal.redraw("");
    terminal.print("");
    terminal.print(text.end(report));
    return report;
  }

  private static void show(DoctorFinding finding, DoctorText text, TerminalOutput terminal) {
    terminal.redraw("");
    text.lines(finding).forEach(terminal::print);
    terminal.redraw(MORE_TO_COME);
  }

  private List<DoctorFinding> examine(Consumer<DoctorFinding> listener)
      throws InterruptedException {
    boolean hasScreen = DesktopCommand.canOpen(console);
    List<DoctorFinding> findings =
        new ArrayList<>(
            new DoctorChecks(console.environment(), cluster.kind(), hasScreen, listener)
                .examine(network));
    if (findings.stream().noneMatch(finding -> finding.status() == CheckStatus.FAILS)) {
      unlistedData().ifPresent(listener.andThen(findings::add));
    }
    return findings;
  }

  /** Asks the local master, if one runs, for models and datasets that have lost their records. */
  private Optional<DoctorFinding> unlistedData() {
    try {
      Optional<LocalClusterStatus> status = new SupervisorClient(console.home()).status();
      return status.isEmpty()
          ? Optional.empty()
          : new UnlistedDataNotice(console)
              .find(status.get())
              .map(text -> DoctorFinding.warning("Data", text, "trainyard recover"));
    } catch (IOException | LocalClusterException | TrainyardException e) {
      return Optional.of(
          DoctorFinding.warning("Data", "Not checked: " + e.getMessage(), "trainyard status"));
    }
  }
}
