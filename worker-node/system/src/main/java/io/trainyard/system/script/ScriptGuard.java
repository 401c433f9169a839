package io.trainyard.system.script;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Ends the processes of a script when it is closed, and through a small JVM also when this process
 * is killed: that closes the stream on which the JVM learns their ids. For one thread.
 */
final class ScriptGuard implements AutoCloseable {
  private final Set<ProcessHandle> told = new HashSet<>();
  private final ProcessTree tree;
  private final Consumer<String> notices;
  private final Supplier<Duration> grace;
  private final PrintWriter toList;
  private final Process guard;
  private final PrintWriter toGuard;

  ScriptGuard(String mark, Path list, Supplier<Duration> grace, Consumer<String> notices)
      throws IOException {
    this.tree = new ProcessTree(mark);
    this.grace = grace;
    this.notices = notices;
    ProcessBuilder builder = new ProcessBuilder(command()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.matches("TRAINYARD_.*|.*JAVA.*OPTIONS"));
    guard = builder.redirectOutput(Redirect.DISCARD).start();
    toGuard = new PrintWriter(guard.getOutputStream(), true, StandardCharsets.UTF_8);
    toGuard.println(mark);
    toList = new PrintWriter(Files.newOutputStream(list), true, StandardCharsets.UTF_8);
    toList.println(mark);
  }

  public static void main(String[] args) throws IOException {
    var fromHost = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    ProcessTree tree = new ProcessTree(Objects.requireNonNull(fromHost.readLine()));
    fromHost.lines().forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(tree::add));
    tree.end(ProcessTree.GRACE);
  }

  /**
   * Ends the listed processes, which may still write if their guard is not done or was killed, too.
   */
  static void endListed(Path list) throws IOException {
    List<String> lines =
        Files.exists(list) ? Files.readAllLines(list, StandardCharsets.ISO_8859_1) : List.of();
    if (!lines.isEmpty() && lines.get(0).startsWith(ScriptProcess.RUN_URL)) {
      ProcessTree tree = new ProcessTree(lines.get(0));
      Set<String> listed = Set.copyOf(lines);
      ProcessHandle.allProcesses()
          .filter(process -> listed.contains(identity(process)))
          .forEach(tree::add);
      tree.end(ProcessTree.GRACE);
    }
  }

  /** The id alone can be that of another process by then. */
  private static String identity(ProcessHandle process) {
    return process.pid()
        + " "
        + process.info().startInstant().map(Instant::toString).orElse(UUID.randomUUID().toString());
  }

  /** The guard must survive the signals of a terminal. On Windows, it has a console of its own. */
  private static List<String> command() {
    List<String> command = new ArrayList<>();
    if (File.separatorChar == '/') {
      String detach = "trap '' INT HUP QUIT TERM; exec $(command -v setsid) \"$@\"";
      command.addAll(List.of("/bin/sh", "-c", detach, "guard"));
    }
    URL jar = ScriptGuard.class.getProtectionDomain().getCodeSource().getLocation();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx32m", "-Xint", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp"));
    command.addAll(
        List.of(Path.of(URI.create(jar.toString())).toString(), ScriptGuard.class.getName()));
    return command;
  }

  void watch(ProcessHandle script) {
    tree.add(script);
    var _ = refresh();
  }

  /** Returns the processes of the script that are alive. */
  List<ProcessHandle> refresh() {
    List<ProcessHandle> alive = tree.refresh();
    told.retainAll(alive);
    alive.stream()
        .filter(told::add)
        .forEach(process -> {
          toGuard.println(process.pid());
          toList.println(identity(process));
        });
    if (!guard.isAlive()) {
      notices.accept("The script's guard has ended, so it would go on if Trainyard were killed.");
    }
    return alive;
  }

  @Override
  public void close() {
    tree.end(grace.get());
    toList.close();
    guard.destroyForcibly();
  }
}
