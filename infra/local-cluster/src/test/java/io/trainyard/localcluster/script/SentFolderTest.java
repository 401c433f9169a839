package io.trainyard.localcluster.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.script.queue.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SentFolderTest {
  @TempDir Path folder;
  @TempDir Path elsewhere;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keysEnvironmentsAndWhatGitIgnoresStayAndAreNamed(boolean repository) throws IOException {
    write(
        "train.py",
        "lib/a.py",
        "lib/id_rsa",
        ".env",
        "a.pem",
        "env/pyvenv.cfg",
        "old.pt",
        "logs/a",
        "data/a",
        "trainyard-results/a");
    Files.writeString(folder.resolve(".gitignore"), "*.pt\nlogs/\n");
    if (repository) {
      var _ =
          Programs.output(
              new ProcessBuilder("git", "init", folder.toString()), Duration.ofMinutes(1));
    }

    assertThat(script().sentences())
        .containsExactly(
            folder + " has 3 files to send (27 B).",
            "Left out, as environments: env/",
            "Left out, as keys: .env, a.pem, lib/id_rsa",
            "Left out, as what git ignores: logs/, old.pt");
  }

  @Test
  void withoutGitNothingIsSentThatItMightIgnore() throws IOException {
    write(".gitignore");

    assertThatThrownBy(
            () -> new SentFolder(folder, SentFolder.Rules.ofScript(Map.of(), _ -> false)))
        .hasMessageContaining("Install git");
  }

  @Test
  void onlyTheContentDecidesTheHash() throws IOException {
    write("train.py");
    String first = hash();
    Files.setLastModifiedTime(folder.resolve("train.py"), FileTime.fromMillis(0));
    assertThat(hash()).isEqualTo(first);

    Files.writeString(folder.resolve("train.py"), "changed");
    assertThat(hash()).isNotEqualTo(first);
  }

  @Test
  void dataIsPackedAgainOnlyIfItHasChangedOrTheClusterLacksIt() throws IOException {
    write("train.py", "data/a");
    Cluster cluster = new Cluster(new HashSet<>(), new ArrayList<>());
    String first = sendData(cluster);
    assertThat(sendData(cluster)).isEqualTo(first);
    assertThat(cluster.packed()).containsOnlyOnce("the data");

    cluster.archives().clear();
    assertThat(sendData(cluster)).isEqualTo(first).isIn(cluster.archives());

    Path file = folder.resolve("data/a");
    FileTime time = Files.getLastModifiedTime(file);
    Files.writeString(file, "x".repeat((int) Files.size(file)));
    Files.setLastModifiedTime(file, time);
    String changed = sendData(cluster);
    Files.move(file, folder.resolve("data/b"));
    assertThat(List.of(first, changed, sendData(cluster))).doesNotHaveDuplicates();
  }

  private record Cluster(Set<String> archives, List<String> packed) implements ScriptUpload.Store {
    @Override
    public Optional<String> find(String sha256) {
      return Optional.of(sha256).filter(archives::contains);
    }

    @Override
    public String store(String what, String sha256, Path zip) {
      packed.add(what);
      archives.add(sha256);
      return sha256;
    }
  }

  private String sendData(Cluster cluster) throws IOException {
    var upload = new ScriptUpload(folder, null, Path.of("data"), 0, List.of("python"), Map.of());
    var spec = upload.send(System.getenv(), new TrainyardHome(elsewhere), cluster, _ -> {});
    return Objects.requireNonNull(Objects.requireNonNull(spec.job()).data());
  }

  @Test
  void aFolderBeyondTheLimitIsRefusedWithAdvice() throws IOException {
    write("weights.bin");
    SentFolder.Rules small = new SentFolder.Rules(5, "Advice.", null, _ -> false);

    assertThatThrownBy(() -> new SentFolder(folder, small))
        .hasMessageEndingWith("reached at weights.bin. Advice.");
  }

  @Test
  void dataKeepsItsPlaceOrItsName() throws IOException {
    write("photos/a");

    assertThat(ScriptUpload.dataPath(folder, folder.resolve("in/side"), script()))
        .isEqualTo("in/side");
    assertThat(ScriptUpload.dataPath(folder, elsewhere.resolve("sounds"), script()))
        .isEqualTo("sounds");
    assertThatThrownBy(() -> ScriptUpload.dataPath(folder, elsewhere.resolve("photos"), script()))
        .hasMessageContaining("take the place of photos");
    assertThatThrownBy(() -> ScriptUpload.dataPath(folder, folder, script()))
        .hasMessageContaining("must not contain");
  }

  @ParameterizedTest
  @CsvSource({"tries/, tries", "tries/, tries/one", "*, tries/one", "/tries/*, tries/one"})
  void inAnIgnoredFolderTheOtherPatternsOfTheRepositoryCount(String pattern, String place)
      throws IOException {
    write(place + "/train.py", place + "/secrets.yaml", place + "/own.txt");
    Files.write(
        folder.resolve(".gitignore"),
        List.of(pattern, "secrets.yaml", "/train.py", place + "/own.txt"));
    var _ =
        Programs.output(
            new ProcessBuilder("git", "init", folder.toString()), Duration.ofMinutes(1));

    assertThat(
            new SentFolder(
                    folder.resolve(place), SentFolder.Rules.ofScript(System.getenv(), _ -> false))
                .sentences())
        .contains("Left out, as what git ignores: own.txt, secrets.yaml")
        .anyMatch(sentence -> sentence.startsWith("Git ignores this whole folder"));
  }

  @Test
  void withoutARepositoryASubfolderHasItsOwnPatterns() throws IOException {
    write("a.pt", "lib/a.pt");
    Files.writeString(folder.resolve("lib/.gitignore"), "*.pt");

    assertThat(script().sentences()).contains("Left out, as what git ignores: lib/a.pt");
  }

  @ParameterizedTest
  @ValueSource(strings = {".aws", ".aws/sso", "home"})
  void aPlaceForKeysIsRefused(String name) throws IOException {
    write(".aws/sso/a", "home/a");
    Files.createFile(new TrainyardHome(folder.resolve("home")).authHeaderFile());

    assertThatThrownBy(() -> new SentFolder(folder.resolve(name), SentFolder.Rules.ofData()))
        .hasMessageContaining("place for keys");
  }

  @Test
  void aSingleFileTakesNothingElseFromItsFolder() throws IOException {
    write("train.py", "taxes.pdf", "photos/a");
    var upload = new ScriptUpload(folder, "train.py", null, 0, List.of("python"), Map.of());

    SentFolder sent = upload.contents(System.getenv()).script();

    assertThat(sent.files()).isOne();
    assertThat(sent.has("train.py")).isTrue();
  }

  private String hash() throws IOException {
    return script().pack(elsewhere.resolve("folder.zip"), (_, _) -> {}).sha256();
  }

  private SentFolder script() throws IOException {
    return new SentFolder(
        folder, SentFolder.Rules.ofScript(System.getenv(), folder.resolve("data")::equals));
  }

  private void write(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.writeString(folder.resolve(name), name);
    }
  }
}
