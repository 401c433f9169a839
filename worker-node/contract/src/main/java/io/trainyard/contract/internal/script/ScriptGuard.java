package io.trainyard.contract.internal.script;

import io.trainyard.contract.internal.file.LockFile;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
  private final Process guard;
  private final PrintWriter toGuard;

  ScriptGuard(String mark, Path lock, Supplier<Duration> grace, Consumer<String> notices)
      throws IOException {
    this.tree = new ProcessTree(mark);
    this.grace = grace;
    this.notices = notices;
    ProcessBuilder builder = new ProcessBuilder(command()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.matches("TRAINYARD_.*|.*JAVA.*OPTIONS"));
    guard = builder.redirectOutput(Redirect.DISCARD).start();
    toGuard = new PrintWriter(guard.getOutputStream(), true, StandardCharsets.UTF_8);
    toGuard.println(mark);
    toGuard.println(lock.toUri());
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    var fromHost = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    ProcessTree tree = new ProcessTree(Objects.requireNonNull(fromHost.readLine()));
    Path lock = Path.of(URI.create(Objects.requireNonNull(fromHost.readLine())));
    Optional<LockFile> unusedUntilExit = LockFile.acquire(lock, ProcessTree.GRACE);
    fromHost.lines().forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(tree::add));
    tree.end(ProcessTree.GRACE);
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
    var unused = refresh();
  }

  /** Returns the processes of the script that are alive. */
  List<ProcessHandle> refresh() {
    List<ProcessHandle> alive = tree.refresh();
    told.retainAll(alive);
    alive.stream().filter(told::add).forEach(process -> toGuard.println(process.pid()));
    if (!guard.isAlive()) {
      notices.accept("The script's guard has ended, so it would go on if Trainyard were killed.");
    }
    return alive;
  }

  @Override
  public void close() {
    tree.end(grace.get());
    guard.destroyForcibly();
  }
}
