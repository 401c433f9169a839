package io.trainyard.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trainyard.acceptance.ShellCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Builds a copy of the module {@code redis} with an empty cache, and conda-forge on loopback. */
@Tag("long")
@Tag("release")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@SuppressWarnings("NullAway.Init")
class ValkeyDownloadIT {
  private static final Path ROOT = RepositoryTest.root();
  private static final String MODULE = "infra/services/redis";
  private static final Path PACKAGES = ROOT.resolve(MODULE + "/target/conda");

  @TempDir Path project;
  private HttpServer channel;

  @BeforeEach
  void copyTheModuleAndStartTheChannel() throws IOException {
    Files.createDirectories(project.resolve(MODULE));
    Files.createDirectory(project.resolve(".mvn"));
    for (String file : List.of(".mvn/jvm.config", "pom.xml", MODULE + "/pom.xml")) {
      Files.copy(ROOT.resolve(file), project.resolve(file));
    }
    byte[] page = "<html>Please log in</html>".getBytes(StandardCharsets.UTF_8);
    channel = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    channel.createContext("/forbidden", request -> send(request, 403, page));
    channel.createContext("/page", request -> send(request, 200, page));
    channel.createContext(
        "/good",
        request -> {
          Path name = Path.of(request.getRequestURI().getPath()).getFileName();
          send(request, 200, Files.readAllBytes(PACKAGES.resolve(name)));
        });
    channel.start();
  }

  @AfterEach
  void stopTheChannel() {
    channel.stop(0);
  }

  @Test
  void aWebPageIsNotUsedAndALaterBuildFetchesValkeyOnce() {
    assumeTrue(
        Files.notExists(PACKAGES.resolve("missing.txt")), "skipped: this build has no Valkey");
    Path valkey = project.resolve(MODULE + "/target/lib/bin/valkey-server");

    assertThat(build("page", "package")).containsOnlyOnce("has no Valkey").contains("SUCCESS");
    assertThat(valkey).doesNotExist();

    assertThat(build("good", "package")).doesNotContain("has no Valkey").contains("SUCCESS");
    assertThat(valkey).isRegularFile();
    assertThat(build("forbidden", "package")).doesNotContain("has no Valkey").contains("SUCCESS");
  }

  @Test
  void noPackageIsBuiltWithoutValkey() {
    assertThat(build("forbidden", "-Pinstaller", "package"))
        .contains("BUILD FAILURE", "A package must contain Valkey", "-Dconda.channel=");
  }

  @Test
  void theTestsNeedAnInstalledRedisThen() throws IOException {
    List<String> lookUp =
        List.of("sh", "-c", "command -v redis-server || command -v valkey-server");
    assumeTrue(
        ShellCommand.run(project, Map.of(), lookUp).exitCode() != 0, "skipped: Redis is installed");

    assertThat(build("forbidden", "verify"))
        .contains("BUILD FAILURE", "The tests need a Redis", "install redis-server");

    Files.createFile(Files.createDirectory(project.resolve("bin")).resolve("valkey-server"));
    assertThat(build("forbidden", "verify")).contains("SUCCESS");
  }

  private String build(String answer, String... words) {
    List<String> command =
        new ArrayList<>(List.of(ROOT.resolve("mvnw").toString(), "--batch-mode"));
    command.addAll(List.of("--file", MODULE, "-Dconda.cache=" + project.resolve("cache")));
    command.add(
        "-Dconda.channel=http://127.0.0.1:" + channel.getAddress().getPort() + "/" + answer);
    command.addAll(List.of(words));
    String path = project.resolve("bin") + ":" + System.getenv("PATH");
    ShellCommand.Result build = ShellCommand.run(project, Map.of("PATH", path), command);
    return build.out() + build.err();
  }

  private static void send(HttpExchange request, int status, byte[] body) throws IOException {
    try (request) {
      request.sendResponseHeaders(status, body.length);
      request.getResponseBody().write(body);
    }
  }
}
