package io.trainyard.localcluster.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.NativeFolder;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.PrivateFolder;
import io.trainyard.localcluster.home.Secrets;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * The data folder of one topology: the configuration, data, logs and temporary files of its
 * services. Only the process that holds the lock of the cluster may use it.
 *
 * @param root such as {@code box-embedded} or {@code box-default}
 */
public record LocalClusterFolder(Path root) {
  /** A folder that has this file is a local cluster's data folder. */
  public static final String FINGERPRINT_FILE = "fingerprint";

  private static final String MOVING = "moving";
  private static final String CLUSTER_ID_FILE = "kafka-cluster-id";
  private static final String PASSWORD_FILE = "service-password";
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  public static LocalClusterFolder of(TrainyardHome home, Topology topology) {
    return new LocalClusterFolder(home.localClusterFolder(topology.name()));
  }

  /** Returns the folder in which a move builds its target. No version mistakes it for data. */
  public static LocalClusterFolder ofMove(TrainyardHome home) {
    return new LocalClusterFolder(home.localClusterFolder(MOVING));
  }

  public boolean isTargetOfMove() {
    return root.endsWith("box-" + MOVING);
  }

  public Path data() {
    return root.resolve("data");
  }

  public boolean hasData() {
    return Files.isDirectory(data());
  }

  /** The database and the blobs of the embedded mode. */
  public Path embeddedStore() {
    return data().resolve("store");
  }

  /** Exists while the master of the embedded mode wants a worker. */
  public Path demandFile() {
    return scratch().resolve("demand");
  }

  /** A command creates this file before it submits work, and the supervisor deletes it. */
  public Path expectedWorkFile() {
    return scratch().resolve("expected-work");
  }

  /** Lets clients recognise the cluster after its data has moved here. */
  public void takeClusterIdOf(LocalClusterFolder source) throws IOException {
    PrivateFile.write(root.resolve(CLUSTER_ID_FILE), source.kafkaClusterId());
  }

  /**
   * Creates the folder. Moves the data of another configuration aside and never deletes it.
   *
   * @return where the old folder went, if it was moved
   */
  public Optional<Path> prepare(DataLayoutFingerprint fingerprint, Clock clock) throws IOException {
    Optional<Path> aside = Optional.empty();
    Path mark = root.resolve(FINGERPRINT_FILE);
    if (Files.exists(mark) && !Files.readString(mark, UTF_8).equals(fingerprint.text())) {
      aside = Optional.of(PatientFiles.move(root, aside(clock)));
    }
    PrivateFolder.create(root);
    PrivateFile.write(mark, fingerprint.text());
    PatientFiles.deleteTree(scratch());
    for (String part : new String[] {"config", "data", "log", "scratch"}) {
      Files.createDirectories(root.resolve(part));
    }
    return aside;
  }

  /** A name under which this folder can be kept, and which no start uses. */
  public Path aside(Clock clock) {
    return root.resolveSibling(root.getFileName() + ".old-" + STAMP.format(clock.instant()));
  }

  /** Kafka's cluster id. It is made once for each folder and is the same for all brokers. */
  public String kafkaClusterId() throws IOException {
    return readOrCreate(CLUSTER_ID_FILE);
  }

  /** Returns the login of the cluster's services. The password is created once for each folder. */
  public ServiceLogin login() throws IOException {
    return new ServiceLogin(ServiceLogin.USER, readOrCreate(PASSWORD_FILE));
  }

  public Path passwordFile() throws IOException {
    var _ = readOrCreate(PASSWORD_FILE);
    return root.resolve(PASSWORD_FILE);
  }

  public void deletePassword() throws IOException {
    PatientFiles.delete(kafkaClientFile());
    PatientFiles.delete(root.resolve(PASSWORD_FILE));
  }

  /** Exists while the cluster is shared: the invitations, and the computers that have joined. */
  public Path sharedClusterFile() {
    return root.resolve("shared.json");
  }

  /** Exists if the folder belongs to the workers of a cluster that this computer has joined. */
  public Path joinedClusterFile() {
    return root.resolve("joined.json");
  }

  public boolean isJoined() {
    return Files.exists(joinedClusterFile());
  }

  /** The settings with which Kafka's own tools and other clients log in. */
  public Path kafkaClientFile() {
    return root.resolve("kafka-client.properties");
  }

  /** Exists if the owner has added users of Redis, for tools that need other commands. */
  public Path redisUsersFile() {
    return root.resolve("redis-users.conf");
  }

  private String readOrCreate(String name) throws IOException {
    Path file = root.resolve(name);
    if (!Files.exists(file)) {
      PrivateFile.write(file, Secrets.random());
    }
    return Files.readString(file, UTF_8).strip();
  }

  public Path config(Service service, String file) {
    return root.resolve("config").resolve(service.name() + "-" + file);
  }

  public Path data(Service service) {
    return data().resolve(service.name());
  }

  public Path log(Service service) {
    return logs().resolve(service.name() + ".log");
  }

  public Path logs() {
    return root.resolve("log");
  }

  /** Temporary files of one service. Deleted at each start and after each shutdown. */
  public Path scratch(Service service) throws IOException {
    return Files.createDirectories(scratch().resolve(service.name()));
  }

  public Path scratch() {
    return NativeFolder.insteadOf(root.resolve("scratch"));
  }

  public Path startedProcessesFile() {
    return root.resolve("processes.json");
  }
}
