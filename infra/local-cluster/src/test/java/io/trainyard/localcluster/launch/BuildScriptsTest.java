package io.trainyard.localcluster.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.localcluster.CompanyProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ./trainyard} and {@code ./mvnw} in a copy of the repository without sources. */
class BuildScriptsTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath();
  private static final String PARENT =
      "<groupId>g</groupId><artifactId>p</artifactId><version>1</version>";

  @TempDir Path folder;
  private final Map<String, String> environment = new HashMap<>();

  @BeforeEach
  void copyScripts() throws Exception {
    environment.put("HOME", folder.toString());
    environment.put("PATH", folder.resolve("usr/bin") + ":" + System.getenv("PATH"));
    environment.put("ROOT", ROOT.toString());
    assertThat(run("cp -R \"$ROOT/.mvn\" \"$ROOT/mvnw\" \"$ROOT/trainyard\" .")).isEmpty();
  }

  @Test
  void onMacOsTheJdkIsNotTheFolderOfTheStub() throws Exception {
    Path jdk = jdk("Library/temurin-25.jdk/Contents/Home", "25.0.4");
    script("usr/bin/javac", "exit 1");
    script("usr/bin/uname", "echo Darwin");
    script("usr/bin/java_home", "[ \"$*\" = '-v 25+' ] && echo '" + jdk + "'");
    environment.put("JAVA_HOME", folder.resolve("usr").toString());

    assertThat(run(". .mvn/jdk.sh; find_jdk")).isEqualTo(jdk.toString());
  }

  @Test
  void anOldJavaHomeGivesWayToTheJdkOfAVersionManager() throws Exception {
    Path jdk = jdk("managed/25", "25");
    script("usr/bin/javac", "echo '    java.home = " + jdk + "' >&2");
    environment.put("JAVA_HOME", jdk("old", "21.0.2").toString());

    assertThat(run(". .mvn/jdk.sh; find_jdk")).isEqualTo(jdk.toString());
  }

  @Test
  void aFailedDownloadIsExplained() throws Exception {
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    script("mvnw", "echo 'wget: Failed to fetch Maven'; exit 1");

    assertThat(run("./trainyard status; echo \"exit $?\""))
        .containsSubsequence("Failed to fetch Maven", "set HTTPS_PROXY", "build.log", "exit 1");
  }

  @Test
  void unusableVariablesDoNotStopTheBuildButExplainAFailedDownload() throws Exception {
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("HTTPS_PROXY", "socks5://ann:secret@proxy.test:1080");
    environment.put("SSL_CERT_FILE", "gone.pem");
    script(
        "mvnw", "set -e; scriptDir=.; . .mvn/prepare.sh; echo '[ERROR] Could not transfer'; false");

    assertThat(run("./trainyard status"))
        .containsSubsequence(
            "Could not transfer", "HTTPS_PROXY is not an address", "SSL_CERT_FILE names gone.pem")
        .doesNotContain("secret");
  }

  @Test
  void afterAChangeOfAPomRedisIsUnpackedAgain() throws Exception {
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    String marker = "infra/services/redis/target/dependency-maven-plugin-markers/redis.marker";
    script(marker, "");
    script("mvnw", "exit 0");
    script("infra/distribution/target/trainyard/bin/trainyard", "echo started");

    assertThat(
            run(
                "touch -t 202001010000 infra/distribution/target/trainyard/BUILT;"
                    + " touch pom.xml; ./trainyard"))
        .endsWith("started");
    assertThat(folder.resolve(marker)).doesNotExist();
  }

  @Test
  void aBuildWithoutValkeyWarnsOnceAndGoesOn() throws Exception {
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    script("infra/services/redis/target/conda/missing.txt", "This build has no Valkey.");
    script("mvnw", "touch infra/distribution/target/trainyard/BUILT");
    script("infra/distribution/target/trainyard/bin/trainyard", "echo started");

    assertThat(run("./trainyard")).containsSubsequence("has no Valkey", "started");
    assertThat(run("./trainyard")).isEqualTo("started");
  }

  @Test
  void progressCountsModulesAndDownloads() throws Exception {
    Files.writeString(
        folder.resolve("log"),
        """
        [INFO] Trainyard                 [pom]
        [INFO] Trainyard :: child        [jar]
        [INFO] Trainyard :: cli          [jar]
        [INFO] Downloaded from central: https://mirror.test/a.jar (71 MB at 20 MB/s)
        [INFO] Downloaded from central: https://mirror.test/b.jar (999 kB at 2.0 MB/s)
        [INFO] Downloaded from central: https://mirror.test/b.pom (1.5 kB at 90 kB/s)
        [INFO] Building jar: child.jar
        """);

    assertThat(run("awk -f .mvn/progress.awk log"))
        .isEqualTo("1 of 2 modules built, 72 MB downloaded");
  }

  @Test
  @Tag("long")
  @Tag("release")
  void mavenAndItsWrapperDownloadThroughACompanysProxy() throws Exception {
    try (CompanyProxy proxy = new CompanyProxy(folder, "ann:p@s<&s")) {
      environment.put("JAVA_HOME", System.getProperty("java.home"));
      environment.put("HTTPS_PROXY", "http://ann:p%40s%3C%26s@" + proxy.hostAndPort());
      environment.put("SSL_CERT_FILE", proxy.authorityFile());
      proxy.files.put("/g/p/1/p-1.pom", pom(PARENT).getBytes(UTF_8));
      Files.writeString(
          folder.resolve("pom.xml"),
          pom(
              "<parent>%s<relativePath/></parent><artifactId>a</artifactId>".formatted(PARENT)
                  + "<repositories><repository><id>central</id><url>%s</url></repository></repositories>"
                      .formatted(CompanyProxy.SITE)));

      String first = run("MVNW_REPOURL=" + CompanyProxy.SITE + " ./mvnw --version");
      assertThat(proxy.requests).as(first).anyMatch(path -> path.contains("/apache-maven-"));

      useInstalledMaven();
      assertThat(run("./mvnw -B -s settings.xml -Dmaven.repo.local=repository validate"))
          .contains("Downloaded from central: https://mirror.test/g/p/1/p-1.pom", "BUILD SUCCESS");
    }
  }

  private void useInstalledMaven() throws Exception {
    String usual = System.getProperty("user.home") + "/.m2";
    environment.put("M2", System.getenv().getOrDefault("MAVEN_USER_HOME", usual));
    assertThat(
            run("rm -r .m2/wrapper; ln -s \"$M2/wrapper\" .m2; echo '<settings/>' >settings.xml"))
        .isEmpty();
    assumeTrue(
        Files.exists(folder.resolve(".m2/wrapper")), "skipped: ./mvnw has not downloaded Maven");
  }

  private static String pom(String content) {
    return "<project><modelVersion>4.0.0</modelVersion><packaging>pom</packaging>"
        + content
        + "</project>";
  }

  private Path jdk(String home, String version) throws IOException {
    script(home + "/bin/javac", "exit 1");
    Files.writeString(folder.resolve(home + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
    return folder.resolve(home);
  }

  private void script(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    assertThat(Files.writeString(file, "#!/bin/sh\n" + text + "\n").toFile().setExecutable(true))
        .isTrue();
  }

  private String run(String command) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder(List.of("sh", "-c", command)).directory(folder.toFile());
    shell.environment().clear();
    shell.environment().putAll(environment);
    return new String(
            shell.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8)
        .strip();
  }
}
