package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.install.ClassPath;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.port.PortGuard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command line of a child JVM, with the flags that all of them need. */
final class JavaCommandLine {
  private static final String CHILD_MAIN = "io.trainyard.child.ChildMain";
  private static final List<String> SHARED_PORTS =
      List.of(
          "-Djava.nio.channels.spi.SelectorProvider=io.trainyard.child.SharedPortProvider",
          "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED");

  private final List<String> command = new ArrayList<>();

  /** For the Java of this process. */
  static JavaCommandLine of(Path scratch, Path crashLogs) {
    return new JavaCommandLine(CurrentJava.path(), scratch, crashLogs)
        .add(CurrentJava.FLAGS)
        .add("-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8");
  }

  JavaCommandLine(Path java, Path scratch, Path crashLogs) {
    command.add(java.toString());
    add("-XX:+UseSerialGC", "-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError");
    add("-XX:ErrorFile=" + crashLogs.resolve("hs_err_pid%p.log"));
    add("-XX:ReplayDataFile=" + crashLogs.resolve("replay_pid%p.log"));
    add("-Djava.io.tmpdir=" + scratch, "-Djna.tmpdir=" + scratch);
    // Kafka changes words to upper case in the default locale, and cannot start in Turkish.
    add("-Duser.language=en", "-Duser.country=US");
  }

  JavaCommandLine add(String... flags) {
    command.addAll(List.of(flags));
    return this;
  }

  JavaCommandLine add(List<String> flags) {
    command.addAll(flags);
    return this;
  }

  /**
   * Lets the JVM listen on ports that {@link PortGuard} guards. Its NIO server sockets can, but not
   * those of Netty's native transport.
   */
  JavaCommandLine withGuardedPorts() {
    return PortGuard.isSupported() ? add(SHARED_PORTS) : this;
  }

  /** {@code ChildMain} runs the main class and exits when its parent does. */
  List<String> run(ClassPath classPath, String mainClass, String... arguments) {
    add("-cp", classPath.text(), CHILD_MAIN, mainClass).add(arguments);
    return List.copyOf(command);
  }
}
