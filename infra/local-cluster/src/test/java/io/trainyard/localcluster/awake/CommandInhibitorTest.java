package io.trainyard.localcluster.awake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class CommandInhibitorTest {
  private static final List<String> REFUSING = List.of("false");

  @TempDir Path folder;

  @Test
  void holdsOnceUntilItIsReleasedAndCanHoldAgain() throws IOException {
    SleepInhibitor inhibitor = new CommandInhibitor(List.of(tool(notes())));

    for (List<String> before : List.of(List.<String>of(), List.of("held", "released"))) {
      assertThat(inhibitor.set(true)).isTrue();
      awaitNotes(before.size() + 1);
      assertThat(inhibitor.set(true)).isTrue();
      assertThat(inhibitor.set(false)).isTrue();
      awaitNotes(before.size() + 2);
    }

    assertThat(Files.readAllLines(notes())).containsExactly("held", "released", "held", "released");
  }

  @Test
  void passesOverToolsThatAreMissingOrRefuse() {
    List<String> missing = List.of(folder.resolve("missing").toString());
    SleepInhibitor lucky = new CommandInhibitor(List.of(missing, REFUSING, tool(notes())));
    SleepInhibitor helpless = new CommandInhibitor(List.of(missing, REFUSING));

    await().until(() -> lucky.set(true) && Files.exists(notes()));
    await().until(() -> !helpless.set(true));
    assertThat(lucky.set(false)).isTrue();
    awaitNotes(2);
  }

  @Test
  void asksTheSystemAndTheDesktopAndNeedsOnlyOne() {
    SleepInhibitor two =
        SleepInhibitor.both(
            new CommandInhibitor(List.of(tool(notes()))),
            new CommandInhibitor(List.of(tool(notes()))));

    assertThat(two.set(true)).isTrue();
    awaitNotes(2);
    assertThat(two.set(false)).isTrue();
    awaitNotes(4);
    assertThat(SleepInhibitor.both(awake -> true, awake -> false).set(true)).isTrue();
    assertThat(SleepInhibitor.both(awake -> false, awake -> false).set(true)).isFalse();
  }

  @Test
  void theHoldEndsWithAProcessThatIsKilled() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    Process holder =
        new ProcessBuilder(java, "-cp", classes, Holder.class.getName(), notes().toString())
            .start();
    try {
      awaitNotes(1);
    } finally {
      holder.destroyForcibly();
    }

    awaitNotes(2);
  }

  @Test
  void eachSystemHasItsTool() {
    assertThat(SleepInhibitor.commandsOf("Mac OS X")).containsExactly(List.of("caffeinate", "-i"));
    assertThat(SleepInhibitor.commandsOf("Linux"))
        .extracting(command -> command.get(0) + " " + command.get(1))
        .containsExactly("systemd-inhibit --what=sleep", "systemd-inhibit --what=idle");
  }

  /** Holds, and never releases. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] args) throws InterruptedException {
      SleepInhibitor inhibitor = new CommandInhibitor(List.of(tool(Path.of(args[0]))));
      while (inhibitor.set(true)) {
        Thread.currentThread().join();
      }
    }
  }

  /** Like the real tools, it runs the command after its own arguments. */
  private static List<String> tool(Path notes) {
    String script = "echo held >>\"$0\"; \"$@\"; echo released >>\"$0\"";
    return List.of("sh", "-c", script, notes.toString());
  }

  private Path notes() {
    return folder.resolve("notes");
  }

  private void awaitNotes(int lines) {
    await().until(() -> Files.exists(notes()) && Files.readAllLines(notes()).size() == lines);
  }
}
