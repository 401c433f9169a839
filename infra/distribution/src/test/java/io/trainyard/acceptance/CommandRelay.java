package io.trainyard.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A JVM that runs one {@link TrainyardCommand} after the other. It stands in for the JVM of the
 * test in another network namespace. Each command and each result is a line of JSON.
 */
final class CommandRelay implements AutoCloseable {
  private static final String ANSWER = "result of the command: ";

  private final Process process;

  /** Starts the JVM through a launcher such as {@code ip netns exec NAME}. */
  CommandRelay(List<String> launcher, Path home, Map<String, String> variables) throws IOException {
    List<String> command = new ArrayList<>(launcher);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
    String program = System.getProperty("test.program");
    if (program != null) {
      command.add("-Dtest.program=" + program);
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(CommandRelay.class.getName(), home.toString()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(variables);
    process = builder.start();
  }

  ShellCommand.Result run(String... arguments) {
    return assertTimeoutPreemptively(
        ShellCommand.TIMEOUT, () -> ask(arguments), String.join(" ", arguments));
  }

  private ShellCommand.Result ask(String... arguments) throws IOException {
    Writer input = process.outputWriter(UTF_8);
    input.write(Json.text(arguments) + "\n");
    input.flush();
    BufferedReader output = process.inputReader(UTF_8);
    List<String> others = new ArrayList<>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(ANSWER)) {
        return Json.read(
            line.substring(ANSWER.length()).getBytes(UTF_8), ShellCommand.Result.class);
      }
      others.add(line);
    }
    throw new IOException("The JVM for the commands has ended: " + String.join("\n", others));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /** The argument is the TRAINYARD_HOME. */
  public static void main(String[] args) throws IOException {
    Map<String, String> environment = Map.of("TRAINYARD_HOME", args[0], "NO_COLOR", "1");
    PrintStream output = new PrintStream(System.out, true, UTF_8);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> arguments = List.of(Json.read(line.getBytes(UTF_8), String[].class));
      // While the computer has joined a cluster, its supervisor has another folder.
      Path home = TrainyardHome.open(environment).active().folder();
      ShellCommand.Result result = new TrainyardCommand(home, environment, arguments).run();
      output.println(ANSWER + Json.text(result));
    }
  }
}
