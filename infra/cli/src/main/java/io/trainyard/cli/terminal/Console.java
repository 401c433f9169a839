package io.trainyard.cli.terminal;

import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.windows.WindowsConsole;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The environment variables and the standard streams of a command.
 *
 * @param input answers to questions
 * @param isTerminal whether a user sits at the terminal; if not, no question is asked and no line
 *     is redrawn
 */
public record Console(
    Map<String, String> environment,
    PrintWriter writer,
    PrintWriter errorWriter,
    BufferedReader input,
    boolean isTerminal) {
  @SuppressWarnings("SystemConsoleNull") // Java 25 has no console if a stream is redirected.
  public static Console ofThisProcess() {
    Charset charset =
        System.console() == null ? StandardCharsets.UTF_8 : System.console().charset();
    return new Console(
        SystemRequirements.isWindows() ? environmentOnWindows() : System.getenv(),
        writerTo(WindowsConsole.OUTPUT, System.out, charset),
        writerTo(WindowsConsole.ERROR, System.err, charset),
        new BufferedReader(new InputStreamReader(System.in, charset)),
        System.console() != null);
  }

  private static PrintWriter writerTo(int number, PrintStream stream, Charset charset) {
    return WindowsConsole.of(number)
        .map(console -> new PrintWriter(console, true))
        .orElseGet(() -> new PrintWriter(stream, true, charset));
  }

  /** On Windows, names such as "Path" have any case, and no variable describes the terminal. */
  private static Map<String, String> environmentOnWindows() {
    Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    variables.putAll(System.getenv());
    WindowsConsole.of(WindowsConsole.OUTPUT)
        .filter(WindowsConsole::enableEscapeSequences)
        .ifPresent(console -> variables.putIfAbsent("TERM", "xterm"));
    return variables;
  }

  /**
   * The Trainyard folder that the environment names, or the one in it for the cluster of another
   * computer that this one has joined. It is created if it does not exist.
   */
  public TrainyardHome home() {
    return ownHome().active();
  }

  /** The Trainyard folder that the environment names. */
  public TrainyardHome ownHome() {
    return TrainyardHome.open(environment);
  }

  /** Returns the same streams with other variables, for a step that nobody answers or watches. */
  public Console with(Map<String, String> variables) {
    Map<String, String> changed = new HashMap<>(environment);
    changed.putAll(variables);
    return new Console(changed, writer, errorWriter, input, false);
  }

  public void print(String line) {
    writer.println(line);
  }

  /** Shows text that the next line replaces; prints nothing unless this is a terminal. */
  public void showTransient(String text) {
    if (isTerminal) {
      writer.print("\r\u001b[K" + text);
      writer.flush();
    }
  }

  /** Returns whether the user answers {@code y} or {@code yes}. */
  public boolean confirm(String question) throws IOException {
    writer.print(question + " [y/N] ");
    writer.flush();
    String answer = input.readLine();
    return answer != null
        && (answer.strip().equalsIgnoreCase("y") || answer.strip().equalsIgnoreCase("yes"));
  }
}
