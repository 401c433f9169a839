package io.trainyard.cli.run;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.ExitCode;

/** Applies an action to several runs; a failure of one does not stop the others. */
final class ForEachRun {
  private ForEachRun() {}

  /** Returns the common exit code. If there is only one run, its failure is thrown instead. */
  static int run(List<String> runIds, TerminalOutput terminal, Consumer<String> action) {
    int exitCode = ExitCode.OK;
    for (String id : runIds) {
      try {
        action.accept(id);
      } catch (TrainyardException e) {
        if (runIds.size() == 1) {
          throw e;
        }
        terminal.notice("Run " + id + ": " + Words.safe(e.problem().detail()));
        exitCode = ExitCode.SOFTWARE;
      }
    }
    return exitCode;
  }
}
