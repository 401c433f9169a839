package io.trainyard.acceptance;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.trainyard.cli.Main;
import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One call of {@code trainyard}. A new JVM costs more than a second, so commands that start no
 * process of their own run in the JVM of the test. With {@code -Dtest.program=PATH}, every command
 * starts that program.
 */
record TrainyardCommand(Path home, Map<String, String> environment, List<String> arguments) {
  private static final Path FOLDER = Path.of("").toAbsolutePath();
  private static final String PROGRAM_PROPERTY = "test.program";
  private static final Set<String> IN_THIS_JVM =
      Set.of(
          "train",
          "search",
          "audit",
          "runs",
          "show",
          "report",
          "files",
          "compare",
          "logs",
          "pause",
          "resume",
          "stop",
          "cancel",
          "retry",
          "continue",
          "clone",
          "steer",
          "tag",
          "archive",
          "note",
          "rm",
          "dataset",
          "model",
          "encoder",
          "predict",
          "export",
          "import",
          "token",
          "invite",
          "people",
          "history",
          "status",
          "worker",
          "down");

  ShellCommand.Result run() {
    return needsProcess()
        ? runAsProcess()
        : assertTimeoutPreemptively(ShellCommand.TIMEOUT, this::runHere, arguments::toString);
  }

  /** Variables such as PATH act on a whole process. */
  private boolean needsProcess() {
    return System.getProperty(PROGRAM_PROPERTY) != null
        || !IN_THIS_JVM.contains(arguments.get(0))
        || !environment.keySet().stream().allMatch(name -> name.matches("TRAINYARD_.*|NO_COLOR"))
        || !isRunning();
  }

  private boolean isRunning() {
    try {
      return new SupervisorClient(TrainyardHome.open(home)).process().isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ShellCommand.Result runAsProcess() {
    String program = System.getProperty(PROGRAM_PROPERTY, "target/trainyard/bin/trainyard");
    List<String> command = new ArrayList<>(List.of(FOLDER.resolve(program).toString()));
    command.addAll(arguments);
    return ShellCommand.run(FOLDER, environment, command);
  }

  private ShellCommand.Result runHere() {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables.putAll(environment);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    BufferedReader noInput = new BufferedReader(Reader.nullReader());
    Console console =
        new Console(variables, new PrintWriter(out), new PrintWriter(err), noInput, false);
    int exitCode = Main.execute(console, arguments.toArray(String[]::new));
    return new ShellCommand.Result(exitCode, out.toString(), err.toString());
  }
}
