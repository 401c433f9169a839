package io.trainyard.localcluster.home;

import io.trainyard.contract.internal.supervisor.ServiceReport;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The folder where Trainyard keeps all data of one user. Opening it creates the folder and the
 * access token if they are missing. Immutable.
 *
 * @param folder an absolute path
 */
public record TrainyardHome(Path folder) {
  /**
   * Opens the home folder of the user with this environment.
   *
   * @param environment {@code TRAINYARD_HOME} names the folder; the default is {@code ~/.trainyard}
   * @throws LocalClusterException if the folder cannot be written
   */
  public static TrainyardHome open(Map<String, String> environment) {
    return open(namedIn(environment).folder());
  }

  /** Returns the home that the environment names, without creating it. */
  public static TrainyardHome namedIn(Map<String, String> environment) {
    String named = environment.getOrDefault("TRAINYARD_HOME", "");
    Path folder =
        named.isBlank() ? Path.of(System.getProperty("user.home"), ".trainyard") : Path.of(named);
    return new TrainyardHome(folder.toAbsolutePath().normalize());
  }

  /**
   * Opens this folder as home folder.
   *
   * @throws LocalClusterException if it cannot be written
   */
  public static TrainyardHome open(Path folder) {
    TrainyardHome home = new TrainyardHome(folder.toAbsolutePath().normalize());
    try {
      Files.createDirectories(home.folder);
      home.token();
      return home;
    } catch (IOException e) {
      throw new LocalClusterException(
          "The folder "
              + home.folder
              + " cannot be written; set TRAINYARD_HOME to a folder of your own. ("
              + reason(e)
              + ")",
          e);
    }
  }

  /**
   * The folder of the cluster that commands use: this one, or the one for the cluster of another
   * computer, while this computer has joined it.
   */
  public TrainyardHome active() {
    TrainyardHome joined = new TrainyardHome(joined());
    return Files.exists(joined.joinedClusterFile()) ? joined : this;
  }

  /** Exists while this folder is for the cluster of another computer. */
  public Path joinedClusterFile() {
    return localClusterFolder("joined").resolve("joined.json");
  }

  /** The folder for the cluster of another computer. */
  public Path joined() {
    return folder.resolve("joined");
  }

  /** Exists while this computer uses the cluster of another one without lending its cores. */
  public Path remoteClusterFile() {
    return folder.resolve("remote.json");
  }

  /** Exists from the end of a sharing until the tokens that people had then are revoked. */
  public Path sharingEndedFile() {
    return folder.resolve("sharing-ended");
  }

  /** Has the time of the last restore. The master revokes older tokens that it has never seen. */
  public Path restoredFile() {
    return folder.resolve("restored");
  }

  /** The bearer token. Created at first use. */
  public LocalAccessToken token() throws IOException {
    return LocalAccessToken.in(folder);
  }

  public Path tokenFile() {
    return folder.resolve(LocalAccessToken.FILE);
  }

  /** The file for {@code curl -H @file}. */
  public Path authHeaderFile() {
    return folder.resolve(LocalAccessToken.HEADER_FILE);
  }

  /** The addresses of the running local cluster. The file exists only while it runs. */
  public Path clusterFile() {
    return folder.resolve("cluster.json");
  }

  /** The address of the running supervisor. The file may be left from a crash. */
  public Path supervisorFile() {
    return folder.resolve("supervisor.json");
  }

  /** The supervisor reports to the master in this file, which exists only while they run. */
  public Path serviceReport() {
    return folder.resolve(ServiceReport.FILE);
  }

  /** Has the number of threads, if the user has chosen one in the window. */
  public Path threadLimitFile() {
    return folder.resolve("thread-limit");
  }

  public ScriptWorkspaces workspaces() {
    return ScriptWorkspaces.of(folder);
  }

  public Path supervisorLog() {
    return folder.resolve("supervisor.log");
  }

  /** The lock of the supervisor process, which it takes before it starts the cluster. */
  public Path supervisorLock() {
    return folder.resolve("supervisor.lock");
  }

  /** The lock of the process that runs a local cluster in this folder. */
  public Path clusterLock() {
    return folder.resolve("box.lock");
  }

  /** The lock of a command or window while it replaces or launches the supervisor. */
  public Path launchLock() {
    return folder.resolve("launch.lock");
  }

  /**
   * Takes the lock that lets only one process run a local cluster in this folder.
   *
   * @throws LocalClusterException if another process holds it
   */
  public LockFile lockCluster() throws IOException {
    return LockFile.tryAcquire(clusterLock()).orElseThrow(this::alreadyRunning);
  }

  /** Commands that would start Trainyard by themselves wait until this lock is closed. */
  public LockFile lockAgainstStarts() throws IOException, InterruptedException {
    return lock(launchLock(), Duration.ofMinutes(5));
  }

  /**
   * Takes a lock of this folder, and waits for a holder that is about to finish.
   *
   * @throws LocalClusterException if another process holds the lock for longer
   */
  public LockFile lock(Path file, Duration longest) throws IOException, InterruptedException {
    return LockFile.acquire(file, longest).orElseThrow(this::alreadyRunning);
  }

  private LocalClusterException alreadyRunning() {
    return new LocalClusterException("A local cluster already runs in " + folder + ".");
  }

  /** Exists from the start of a backup or a restore until Trainyard runs again. */
  public Path downtimeFile() {
    return folder.resolve("downtime.json");
  }

  /** What the last move between the modes has logged. */
  public Path moveLog() {
    return folder.resolve("move.log");
  }

  /** Class archives for this computer's Java. May be deleted at any time. */
  public Path classArchives() {
    return folder.resolve("cache").resolve("classes");
  }

  /** The unpacked native libraries. May be deleted while no local cluster runs. */
  public Path nativeLibraries() {
    return NativeFolder.insteadOf(folder.resolve("cache").resolve("natives"));
  }

  public Path mnist() {
    return folder.resolve("cache").resolve("mnist");
  }

  /** The hashes of the data folders that have been sent with scripts. */
  public Path packedData() {
    return folder.resolve("cache").resolve("packed-data");
  }

  /** The secrets of the cluster in containers, if Trainyard is installed as a package. */
  public Path composeSecrets() {
    return folder.resolve("compose");
  }

  public Path localClusterFolder(String topology) {
    return folder.resolve("box-" + topology);
  }

  private static String reason(IOException e) {
    return e.getClass().getSimpleName() + ": " + e.getMessage();
  }
}
