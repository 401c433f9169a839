package io.trainyard.localcluster.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.DataLayoutFingerprint;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.BuiltRedis;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.port.PortAvailability;
import io.trainyard.localcluster.process.ChildProcess;
import io.trainyard.localcluster.process.LaunchSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the bundled Redis, as on a computer without Redis: the PATH is empty. */
class RedisLaunchConfigIT {
  private static final Service REDIS = new Service(ServiceKind.REDIS, 1);

  @TempDir Path folder;

  private final int port = PortAvailability.ofThisMachine().anyFree(REDIS.host());

  @SuppressWarnings("NullAway.Init")
  private ChildProcess redis;

  @SuppressWarnings("NullAway.Init")
  private ServiceLogin login;

  @BeforeAll
  static void needsTheBundledOne() {
    BuiltRedis.assumeDownloaded();
  }

  @BeforeEach
  void start() throws IOException {
    LocalClusterFolder clusterFolder = new LocalClusterFolder(folder.resolve("box-default"));
    clusterFolder.prepare(DataLayoutFingerprint.of(Topology.standard()), Clock.systemUTC());
    login = clusterFolder.login();
    ServiceEndpoints endpoints = new ServiceEndpoints(Map.of(REDIS, port), Map.of());
    TrainyardHome home = TrainyardHome.open(folder);
    LocalClusterConfig config =
        new LocalClusterConfig(
            home, clusterFolder, Topology.standard(), endpoints, Installation.find());
    List<String> command = new RedisLaunchConfig(config, "").command(REDIS);
    assertThat(command).anyMatch(word -> word.startsWith(folder.resolve("bin") + "/redis/bin/"));
    Path log = Files.createDirectories(clusterFolder.logs()).resolve("redis.log");
    redis =
        ChildProcess.start(
            new LaunchSpec(
                REDIS, command, Map.of(), Set.of(), folder, log, Duration.ofSeconds(10)));
    await()
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> ask("PING").equals("+PONG\r\n"));
  }

  @AfterEach
  void end() {
    redis.terminate();
    await().until(() -> !redis.isAlive());
  }

  @Test
  void cachesDataAndKeepsNothingOnDisk() throws IOException {
    assertThat(ask("SET chunk bytes")).isEqualTo("+OK\r\n");
    assertThat(ask("GET chunk")).isEqualTo("$5\r\nbytes\r\n");
    assertThat(ask("CONFIG GET maxmemory")).contains("536870912");
    assertThat(ask("CONFIG GET maxmemory-policy")).contains("allkeys-lru");
    assertThat(ask("CONFIG GET appendonly")).contains("no");
    assertThat(ask("CONFIG GET save")).endsWith("$0\r\n\r\n");
    assertThat(ask("INFO server")).contains("executable:" + folder.resolve("bin"));
  }

  @Test
  void refusesCommandsThatTrainyardDoesNotSend() throws IOException {
    for (String command :
        new String[] {
          "MODULE LIST",
          "CONFIG SET maxmemory 1gb",
          "SAVE",
          "REPLICAOF NO ONE",
          "EVAL \"return 1\" 0",
          "EVALSHA 0 0",
          "SCRIPT LOAD \"return 1\"",
          "FLUSHALL",
          "KEYS *",
          "RESTORE k 0 x",
          "PFADD k x",
          "SUBSCRIBE news"
        }) {
      assertThat(ask(command)).as(command).startsWith("-NOPERM");
    }
  }

  @Test
  void containersAndKubernetesAllowTheSameCommands() throws IOException {
    String users = Files.readString(folder.resolve("box-default/config/redis-users.conf"));
    String rights = users.substring(users.indexOf(" ~* -@all "));

    assertThat(Path.of("../compose/node/first-start.sh")).content().contains(rights);
    assertThat(Path.of("../kubernetes/services/redis.yml")).content().contains(rights);
  }

  @Test
  void refusesClientsWithoutThePassword() throws IOException {
    assertThat(send("GET chunk")).startsWith("-NOAUTH");
    assertThat(send("AUTH trainyard wrong\r\nGET chunk")).startsWith("-WRONGPASS");
  }

  /** The answer to one command of a client that has logged in. */
  private String ask(String command) throws IOException {
    String answer = send("AUTH " + login.user() + " " + login.password() + "\r\n" + command);
    assertThat(answer).startsWith("+OK\r\n");
    return answer.substring("+OK\r\n".length());
  }

  /** The answer on a new connection. QUIT makes Redis close the connection. */
  private String send(String command) throws IOException {
    try (Socket socket = new Socket(InetAddress.getByName(REDIS.host()), port)) {
      socket.setSoTimeout(180_000);
      socket.getOutputStream().write((command + "\r\nQUIT\r\n").getBytes(UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
      return answer.substring(0, answer.length() - "+OK\r\n".length());
    }
  }
}
