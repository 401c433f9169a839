package io.trainyard.localcluster.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CassandraJavaTest {

  @TempDir Path root;

  private Optional<Path> found(Map<String, String> environment) {
    return new CassandraJava(root.resolve("runtime"), environment, root, root.resolve("home/ada"))
        .find()
        .map(JavaInstallation::executable);
  }

  private Path install(String folder, String release) throws IOException {
    Path home = Files.createDirectories(root.resolve(folder));
    Files.writeString(home.resolve("release"), release);
    Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    return java;
  }

  @Test
  void prefersTheJavaThatAPackageContains() throws IOException {
    install("usr/lib/jvm/java-17", "JAVA_VERSION=\"17\"\n");
    Path packaged = install("runtime/cassandra", "JAVA_VERSION=\"17\"\n");

    assertThat(found(Map.of())).contains(packaged);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "usr/lib/jvm/java-17-openjdk-amd64",
        "opt/jdk-17.0.12",
        "home/ada/.cache/trainyard/java/temurin-17",
        "home/ada/Library/Java/JavaVirtualMachines/corretto-17/Contents/Home",
        "home/ada/.sdkman/candidates/java/17.0.12-tem",
        "Library/Java/JavaVirtualMachines/temurin-17.jdk/Contents/Home",
        "opt/homebrew/opt/openjdk@17/libexec/openjdk.jdk/Contents/Home"
      })
  void findsAnInstalledJava17BesideOthers(String folder) throws IOException {
    install("usr/lib/jvm/a-21", "JAVA_VERSION=\"21.0.2\"\n");
    Path wanted = install(folder, "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"17.0.12\"\n");

    assertThat(found(Map.of())).contains(wanted);
  }

  @Test
  void findsTheJavaOfTheUsersVariables() throws IOException {
    Path chosen = install("somewhere/a", "JAVA_VERSION=\"17\"\n");
    Path onPath = install("somewhere/b", "JAVA_VERSION=\"17\"\n");

    assertThat(found(Map.of("JAVA_HOME", root.resolve("somewhere/a").toString()))).contains(chosen);
    assertThat(found(Map.of("PATH", "/nowhere::" + root.resolve("somewhere/b/bin"))))
        .map(java -> java.resolve("../..").normalize().getFileName())
        .contains(onPath.resolve("../..").normalize().getFileName());
  }

  @Test
  void ignoresWhatAnInterruptedDownloadHasUnpacked() throws IOException {
    install("home/ada/.cache/trainyard/java/unpacking", "JAVA_VERSION=\"17.0.12\"\n");

    assertThat(found(Map.of())).isEmpty();
  }

  @Test
  void findsNoneAmongOtherVersionsAndInvalidFolders() throws IOException {
    install("usr/lib/jvm/a-21", "JAVA_VERSION=\"21.0.2\"\n");
    Files.createDirectories(root.resolve("usr/lib/jvm/java-17-removed"));

    assertThat(found(Map.of("PATH", "a\0b", "JAVA_HOME", "/nowhere"))).isEmpty();
  }
}
