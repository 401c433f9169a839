package io.trainyard.localcluster.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.Secrets;
import io.trainyard.system.script.queue.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class UncommittedChangesTest {
  @TempDir Path top;

  @Test
  void stagedAndUnstagedChangesMakeAPatchWhateverTheUsersSettings() throws IOException {
    write("train.py", "lr = 0.1\n\nepochs = 1\n");
    write("lib/größe 2.py", "a = 1\r\nb = 2");
    commit();
    git("config diff.external false");
    git("config diff.noprefix true");
    git("config color.ui always");
    write("train.py", "lr = 0.2\n\nepochs = 1\n");
    git("add train.py");
    write("lib/größe 2.py", "a = 3\r\nb = 2");
    write("untracked.py", "c = 4\n");

    write("changes.diff", changes());

    git("apply --reverse changes.diff");
    assertThat(top.resolve("train.py")).content().isEqualTo("lr = 0.1\n\nepochs = 1\n");
    assertThat(top.resolve("lib/größe 2.py")).content().isEqualTo("a = 1\r\nb = 2");
    assertThat(top.resolve("untracked.py")).exists();
  }

  @Test
  void aRepositoryWithoutCommitsGivesWhatIsStaged() throws IOException {
    write("train.py", "lr = 0.1\n");
    git("init");
    git("add .");

    assertThat(changes()).contains("+lr = 0.1");
  }

  @Test
  void aFileThatIsOnlyTouchedGivesNothing() throws IOException {
    write("train.py", "lr = 0.1\n");
    commit();
    assertThat(top.resolve("train.py").toFile().setLastModified(1_000)).isTrue();

    assertThat(changes()).isEmpty();
  }

  @Test
  void filesWithKeysAreLeftOutAlsoAfterARename() throws IOException {
    List<String> keys =
        List.of(".env", "a b/prod.pem", ".aws/config", "api_key.txt", "secrets.yml");
    write("old.key", "private 1\nprivate 2\nprivate 3\n");
    commit();
    git("mv old.key notes");
    write("notes", "private 1\nprivate 2\nprivate 3\nmore\n");
    for (String key : keys) {
      write(key, "private\n");
    }
    git("add .");

    assertThat(changes().lines()).hasSize(6).allMatch(line -> line.startsWith("# Left out"));
  }

  @Test
  void secretsAreMaskedInOldNewAndUnchangedLinesAndInTheHeadingOfAHunk() throws IOException {
    String file =
        "API_KEY = 'first'\n" + "  pass\n".repeat(5) + " pwd = 'near'\n token = '%s'\n%s\n";
    write("train.py", file.formatted("before", ""));
    commit();
    write("train.py", file.formatted("after", " use('of-the-command')"));

    assertThat(changes())
        .contains("+ token = ***")
        .doesNotContain("first", "near", "before", "after", "of-the-command");
  }

  @Test
  void aLargeChangeIsCutAtALineWithANote() throws IOException {
    for (String name : List.of("a", "b", "c")) {
      write(name, "0.5, 0.25, 0.125\n".repeat(25_000));
    }
    git("init");
    git("add .");

    assertThat(changes())
        .hasSizeBetween(900_000, UncommittedChanges.MAX_BYTES + 100)
        .endsWith("0.125\n# The changes beyond 1 MB are left out.\n");
  }

  @Test
  void anyContentOfAFileKeepsItsLines() {
    Random random = new Random(1);
    List<String> parts =
        List.of(
            "token", " = ", "\"\"\"", "\\", "\r", "$1", "@@ ", "diff --git ", "\u2028", " ", "ä");
    for (int i = 0; i < 500; i++) {
      StringBuilder diff = new StringBuilder("diff --git a/a b/a\n@@ -1 +1 @@\n");
      for (int line = 0; line < 4; line++) {
        diff.append("+- ".charAt(random.nextInt(3)));
        diff.append(
            random
                .ints(random.nextInt(6), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining()));
        diff.append('\n');
      }

      String kept =
          UncommittedChanges.of(diff.toString().getBytes(UTF_8), UnaryOperator.identity());

      assertThat(kept.chars().filter(it -> it == '\n')).as(diff.toString()).hasSize(6);
    }
  }

  private String changes() throws IOException {
    List<String> command = List.of("python", "--password", "of-the-command");
    return UncommittedChanges.of(UncommittedChanges.diff(top), Secrets.hiding(command, Map.of()));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(top.resolve(name).resolveSibling(""));
    Files.writeString(top.resolve(name), text);
  }

  private void commit() throws IOException {
    git("init");
    git("config core.autocrlf false");
    git("add .");
    git("-c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -m first");
  }

  private void git(String words) throws IOException {
    var git = new ProcessBuilder(("git " + words).split(" ", -1)).directory(top.toFile());
    var _ = Programs.output(git, Duration.ofSeconds(30));
  }
}
