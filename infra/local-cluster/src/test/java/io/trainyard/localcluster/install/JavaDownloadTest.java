package io.trainyard.localcluster.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.CompanyProxy;
import io.trainyard.localcluster.LocalClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers have the form of Adoptium's API v3, and the archives that of Temurin's. */
@SuppressWarnings("NullAway.Init")
class JavaDownloadTest {
  private static final String LATEST = "/v3/assets/latest/17/hotspot?image_type=jre&";
  private static final String LINUX = LATEST + "os=linux&architecture=x64";

  private static CompanyProxy proxy;

  @TempDir Path root;
  private final Map<String, String> environment = new HashMap<>();
  private final List<String> progress = new ArrayList<>();

  @BeforeAll
  static void startProxy(@TempDir Path folder) throws Exception {
    proxy = new CompanyProxy(folder, "");
  }

  @AfterAll
  static void stopProxy() throws Exception {
    proxy.close();
  }

  @BeforeEach
  void useProxy() {
    proxy.files.clear();
    environment.put("HTTPS_PROXY", proxy.hostAndPort());
    environment.put("SSL_CERT_FILE", proxy.authorityFile());
    environment.put("TRAINYARD_JAVA_MIRROR", CompanyProxy.SITE + "/");
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, amd64, os=linux&architecture=x64, ''",
    "Mac OS X, x86_64, os=mac&architecture=x64, Contents/Home",
    "Mac OS X, aarch64, os=mac&architecture=aarch64, Contents/Home"
  })
  void theServicesFindTheJavaAfterOneDownload(
      String system, String processor, String query, String inside) throws Exception {
    int size = publish(LATEST + query, inside, "17.0.17").length;

    install(system, processor);
    proxy.files.clear();
    install(system, processor);

    assertThat(found()).map(JavaInstallation::version).contains("17.0.17");
    assertThat(progress).endsWith(size + " of " + size);
    assertThat(folder().toFile().list()).containsExactlyInAnyOrder("lock", "temurin-17");
  }

  @Test
  void refusesAFileWithAnotherChecksum() throws Exception {
    publish(LINUX, "", "17.0.17")[9]++;

    assertFails("wrong checksum");
  }

  @Test
  void refusesAnotherVersion() throws Exception {
    publish(LINUX, "", "21.0.2");

    assertFails("is no Java 17");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[] | names no Java with a checksum for Linux on amd64",
        "[{\"binary\":{\"package\":{\"size\":5,\"checksum\":null}}}] | names no Java with a checksum",
        "<html>Log in | no list of releases"
      })
  void explainsAnAnswerWithoutARelease(String answer, String why) {
    proxy.files.put(LINUX, answer.getBytes(UTF_8));

    assertFails(why);
  }

  @Test
  void doesNotTrustAnUnknownAuthority() throws Exception {
    publish(LINUX, "", "17.0.17");
    environment.remove("SSL_CERT_FILE");

    assertFails("its certificate is not trusted");
  }

  private void assertFails(String why) {
    assertThatThrownBy(() -> install("Linux", "amd64"))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContainingAll("from https://mirror.test, but", why, "install a Java 17");
    assertThat(folder().toFile().list()).containsExactly("lock");
  }

  private byte[] publish(String address, String inside, String version) throws Exception {
    Path home = root.resolve("jdk+10-jre").resolve(inside);
    Path java = Files.createFile(Files.createDirectories(home.resolve("bin")).resolve("java"));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    Process tar =
        new ProcessBuilder("tar", "-czf", "jre.tar.gz", "jdk+10-jre")
            .directory(root.toFile())
            .start();
    assertThat(tar.waitFor()).isZero();
    byte[] archive = Files.readAllBytes(root.resolve("jre.tar.gz"));
    String checksum =
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive));
    String releases =
        """
        [{"release_name": "jdk-17.0.17+10", "vendor": "eclipse", "binary": {"image_type": "jre",
          "package": {"link": "%s/jdk-17.0.17%%2B10/jre.tar.gz", "size": %s, "checksum": "%s"}}}]
        """
            .formatted(CompanyProxy.SITE, archive.length, checksum);
    proxy.files.put(address, releases.getBytes(UTF_8));
    proxy.files.put("/jdk-17.0.17%2B10/jre.tar.gz", archive);
    return archive;
  }

  private void install(String system, String processor) throws InterruptedException {
    new JavaDownload(environment, folder(), system, processor)
        .install((bytes, of) -> progress.add(bytes + " of " + of));
  }

  private Path folder() {
    return root.resolve(CassandraJava.DOWNLOADS);
  }

  private Optional<JavaInstallation> found() {
    return new CassandraJava(root, Map.of(), root, root).find();
  }
}
