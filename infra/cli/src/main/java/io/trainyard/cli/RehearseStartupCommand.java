package io.trainyard.cli;

import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.cluster.DownCommand;
import io.trainyard.cli.cluster.UpCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.window.DesktopCommand;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.ClassDataSharing;
import io.trainyard.localcluster.install.ClassDataSharing.JvmKind;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.NativeLibrariesFolder;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * {@code trainyard rehearse}: starts and stops both modes once in a temporary home, to create the
 * class archives and unpack the native libraries that make every later start faster. The build
 * calls it.
 */
@Command(name = "rehearse", hidden = true, mixinStandardHelpOptions = true)
public final class RehearseStartupCommand implements Callable<Integer> {
  private static final int TRAINING_ROWS = 300;

  /** A run waits for a worker without limit, but a build must end. */
  private static final Duration TRAINING_LIMIT = Duration.ofMinutes(2);

  private final Console console;

  @Option(names = "--window")
  private boolean window;

  @Option(names = "--force")
  private boolean force;

  @Option(names = "--command-archive", paramLabel = "FILE")
  private @Nullable Path commandArchive;

  public RehearseStartupCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws Exception {
    Installation installation = Installation.find();
    Set<JvmKind> jvmKinds = window ? EnumSet.allOf(JvmKind.class) : JvmKind.OF_LOCAL_CLUSTER;
    boolean upToDate =
        !force
            && ClassDataSharing.isPackagedIn(installation, jvmKinds)
            && NativeLibrariesFolder.isPackagedIn(installation);
    if (commandArchive != null) {
      CommandArchive archive = new CommandArchive(commandArchive);
      if (!upToDate || !archive.fits()) {
        return archive.rehearseAndWrite(window);
      }
    }
    if (upToDate) {
      console.print("The class archives are up to date.");
      return ExitCode.OK;
    }
    rehearse(installation, jvmKinds);
    return ExitCode.OK;
  }

  private void rehearse(Installation installation, Set<JvmKind> jvmKinds)
      throws IOException, InterruptedException {
    Path stage = prepareHome(installation);
    boolean windowFailed;
    try {
      windowFailed = startAndStop(stage) != ExitCode.OK;
      TrainyardHome home = TrainyardHome.open(stage);
      ClassDataSharing.moveIntoInstallation(installation, home.classArchives());
      NativeLibrariesFolder.moveIntoInstallation(installation, home.nativeLibraries());
    } finally {
      PatientFiles.deleteTree(stage);
    }
    if (windowFailed) {
      throw new LocalClusterException(
          "The control center did not open in the rehearsal, so it may start more slowly.");
    }
    if (!ClassDataSharing.isPackagedIn(installation, jvmKinds)) {
      throw new LocalClusterException(
          "Some processes were stopped before they could write their class archives: this computer"
              + " is too busy.");
    }
  }

  /** The home is on the disk of the installation, so that results can be moved, not copied. */
  private Path prepareHome(Installation installation) throws IOException {
    Path archives =
        installation
            .archives()
            .orElseThrow(() ->
                new LocalClusterException("`trainyard rehearse` needs a packaged installation."));
    Path stage = archives.resolveSibling("rehearsal");
    if (Files.exists(stage)) {
      // An interrupted rehearsal left its cluster running in the background.
      new CommandLine(DownCommand.forLocalCluster(consoleFor(stage))).execute();
    }
    PatientFiles.deleteTree(stage);
    return stage;
  }

  /**
   * Returns the exit code of the window. A server may lack its libraries, and must still get the
   * other archives. The window and the supervisor get those of the embedded mode, which is first.
   */
  private int startAndStop(Path stage) throws IOException, InterruptedException {
    int shown = startAndStop(stage, ClusterKind.EMBEDDED, window);
    var _ = startAndStop(stage, ClusterKind.BOX, false);
    return shown;
  }

  private int startAndStop(Path stage, ClusterKind kind, boolean shows)
      throws IOException, InterruptedException {
    Console staged = consoleFor(stage);
    ChosenCluster cluster = ChosenCluster.of(staged, kind);
    int started =
        new CommandLine(new UpCommand(staged, cluster)).execute("--detach", "--workers", "1");
    int shown = ExitCode.OK;
    if (started == ExitCode.OK) {
      useCluster(clientCommands(staged, cluster));
      shown = shows ? new DesktopCommand(staged, cluster).createClassArchive() : ExitCode.OK;
      train(clientCommands(staged, cluster), stage);
    }
    // Without the data, the next start has nothing to move.
    int ended = new CommandLine(new DownCommand(staged, cluster)).execute("--purge", "--yes");
    if (started != ExitCode.OK || ended != ExitCode.OK) {
      throw new LocalClusterException(
          "The rehearsal failed; Trainyard works without it, but starts more slowly.");
    }
    return shown;
  }

  /**
   * Loads the classes of requests and answers, here and in the master. If a command fails, it
   * prints why, and the archives only lack some classes.
   */
  private static void useCluster(CommandLine commands) {
    commands.execute("runs");
    commands.execute("dataset", "list");
    // Java is the one program that every computer has here, and this option makes it end at once.
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    commands.execute("run", "--", java, "--validate-modules");
  }

  /**
   * Trains on a small table, so that the archives contain all classes from reading a file to
   * showing the result. If that fails or takes too long, they only lack some classes.
   */
  private static void train(CommandLine commands, Path folder)
      throws IOException, InterruptedException {
    String table = Files.write(folder.resolve("rehearsal.csv"), rows()).toString();
    ExecutorService thread = Executors.newSingleThreadExecutor();
    thread.execute(() -> commands.execute("train", table, "--label", "large", "--epochs", "3"));
    thread.shutdown();
    if (!thread.awaitTermination(TRAINING_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      thread.shutdownNow();
    }
  }

  private static List<String> rows() {
    SplittableRandom random = new SplittableRandom(1);
    List<String> rows = new ArrayList<>(List.of("width,height,colour,large"));
    while (rows.size() <= TRAINING_ROWS) {
      double width = random.nextDouble();
      double height = random.nextDouble();
      String colour = random.nextBoolean() ? "red" : "blue";
      rows.add(width + "," + height + "," + colour + "," + (width + height > 1 ? "yes" : "no"));
    }
    return rows;
  }

  private static CommandLine clientCommands(Console console, ChosenCluster cluster) {
    CommandContext context =
        new CommandContext(TerminalOutput.of(console), cluster, Clock.systemUTC());
    CommandLine commands = ClientCommands.addTo(new CommandLine(CommandSpec.create()), context);
    commands.setCaseInsensitiveEnumValuesAllowed(true);
    return commands;
  }

  /** A console with its own Trainyard folder and free ports. */
  private Console consoleFor(Path stage) {
    return console.with(Map.of("TRAINYARD_HOME", stage.toString(), "TRAINYARD_PORTS", "any"));
  }

  /**
   * The class archive of the command line. It contains the classes that one JVM has loaded, so only
   * a JVM that does a whole rehearsal may write it.
   */
  private record CommandArchive(Path file) {
    private static final String MAIN = "io.trainyard.cli.Main";

    /** Returns whether a JVM with the class path of this one accepts the archive. */
    boolean fits() throws IOException, InterruptedException {
      return Files.exists(file)
          && java("-Xshare:on", "-XX:SharedArchiveFile=" + file, "-version")
                  .redirectErrorStream(true)
                  .redirectOutput(Redirect.DISCARD)
                  .start()
                  .waitFor()
              == 0;
    }

    /** Rehearses in a new JVM that writes the archive at its exit. Returns its exit code. */
    int rehearseAndWrite(boolean window) throws IOException, InterruptedException {
      return java(
              "-XX:ArchiveClassesAtExit=" + file, MAIN, "rehearse", "--force", "--window=" + window)
          .inheritIO()
          .start()
          .waitFor();
    }

    /** The flags are those of the script {@code trainyard}. */
    private static ProcessBuilder java(String... arguments) {
      List<String> command = new ArrayList<>(List.of(CurrentJava.path().toString()));
      command.addAll(CurrentJava.FLAGS);
      command.addAll(List.of("-Xlog:disable", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
      command.addAll(List.of("-cp", System.getProperty("java.class.path")));
      command.addAll(List.of(arguments));
      return new ProcessBuilder(command);
    }
  }
}
