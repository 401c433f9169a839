package io.trainyard.cli.window;

import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.cluster.ProcessCommand;
import io.trainyard.cli.terminal.Console;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.NativeFolder;
import io.trainyard.localcluster.install.ClassDataSharing;
import io.trainyard.localcluster.install.ClassDataSharing.JvmKind;
import io.trainyard.localcluster.install.ClassPath;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.Installation.Distribution;
import io.trainyard.localcluster.install.Installation.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trainyard desktop}: opens the control center in a separate JVM. */
@Command(name = "desktop", mixinStandardHelpOptions = true)
public final class DesktopCommand extends ProcessCommand {
  /**
   * Allows only the quick compiler. The optimizing one delays the first frame and then keeps a core
   * busy for a long time, which costs more frames than its faster code gains.
   */
  public static final String COMPILER = "-XX:TieredStopAtLevel=1";

  private static final String MAIN = "io.trainyard.desktop.DesktopMain";

  /** The options with which JavaFX draws without a display. */
  public static final List<String> HEADLESS_DISPLAY =
      List.of("-Dglass.platform=Headless", "-Dprism.order=sw", "-Djava.awt.headless=true");

  private static final Duration ARCHIVE_LIMIT = Duration.ofSeconds(5);
  private static final Duration REHEARSAL_LIMIT = Duration.ofMinutes(3);

  @Option(names = "--screenshots", paramLabel = "DIR")
  private @Nullable Path screenshots;

  public DesktopCommand(Console console, ChosenCluster cluster) {
    super(console, cluster);
  }

  /** Returns when the window is closed. */
  @Override
  public Integer call() throws Exception {
    requireDisplay();
    WindowProcess window =
        screenshots == null
            ? open(List.of())
            : open(List.of(), "--screenshots", screenshots.toAbsolutePath().toString());
    return window.await(System.out, ARCHIVE_LIMIT);
  }

  /** Opens each page once without a display, so that the JVM writes its class archive. */
  public int createClassArchive() throws IOException, InterruptedException {
    return open(HEADLESS_DISPLAY, "--rehearse").awaitEnd(System.out, REHEARSAL_LIMIT);
  }

  private WindowProcess open(List<String> screen, String... arguments) throws IOException {
    Installation installation = Installation.find();
    ClassPath classPath = installation.classPath(Program.DESKTOP);
    List<String> flags = new ArrayList<>(screen);
    flags.addAll(
        new ClassDataSharing(installation, console.home().classArchives())
            .flags(JvmKind.DESKTOP, true));
    // JavaFX unpacks its libraries there.
    Path cache = Path.of(System.getProperty("user.home"), ".openjfx", "cache");
    if (!NativeFolder.insteadOf(cache).equals(cache)) {
      flags.add("-Djavafx.cachedir=" + NativeFolder.insteadOf(cache));
    }
    List<String> command = command(classPath, flags);
    command.addAll(List.of(arguments));
    ProcessBuilder window =
        new ProcessBuilder(command)
            .directory(classPath.folder().toFile())
            .inheritIO()
            .redirectOutput(ProcessBuilder.Redirect.PIPE);
    window.environment().putAll(console.environment());
    cluster.exportTo(window.environment());
    return new WindowProcess(window.start());
  }

  private List<String> command(ClassPath classPath, List<String> flags) {
    List<String> command = new ArrayList<>();
    command.add(CurrentJava.path().toString());
    command.addAll(CurrentJava.FLAGS);
    // With this initial heap, the window opens before the first garbage collection.
    command.addAll(List.of("-Xms192m", "-Xmx768m", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    command.addAll(List.of(COMPILER, "-Xshare:auto"));
    command.addAll(flags);
    if (Installation.find() instanceof Distribution distribution) {
      command.add("-Dtrainyard.lib=" + distribution.lib());
    }
    command.add("-Dlogback.configurationFile=desktop-logback.xml");
    command.addAll(List.of("-cp", classPath.text(), MAIN));
    return command;
  }

  /** Returns whether a process with this environment can open a window. */
  static boolean hasDisplay(String system, Map<String, String> environment) {
    boolean x11 = !environment.getOrDefault("DISPLAY", "").isBlank();
    return !system.toLowerCase(Locale.ROOT).startsWith("linux") || x11;
  }

  public static boolean canOpen(Console console) {
    return hasDisplay(System.getProperty("os.name", ""), console.environment());
  }

  private void requireDisplay() {
    if (!canOpen(console)) {
      throw new LocalClusterException(
          "The control center needs a display, and DISPLAY is not set. The command line offers the"
              + " same functions; see `trainyard --help`.");
    }
  }
}
