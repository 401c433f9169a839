package io.trainyard.desktop.preferences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.POJONode;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.theme.Theme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DesktopSettingsStoreTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir Path folder;

  private final ManualTaskExecutor tasks = new ManualTaskExecutor();

  private DesktopSettingsStore open() {
    return DesktopSettingsStore.open(folder.resolve("desktop.json"), tasks.tasks());
  }

  @Test
  void changesSurviveARestart() {
    DesktopSettingsStore first = open();
    first.change(settings -> settings.withTheme(Theme.LIGHT));
    first.change(settings -> settings.withWindow(new WindowBounds(1, 2, 1300, 900, true)));
    first.remember("runs.table", new View(List.of("name", "state")));
    tasks.doAll();

    DesktopSettingsStore next = open();

    assertThat(next.get().theme()).isEqualTo(Theme.LIGHT);
    assertThat(next.get().window()).isEqualTo(new WindowBounds(1, 2, 1300, 900, true));
    assertThat(next.view("runs.table", View.class, new View(List.of())).columns())
        .containsExactly("name", "state");
  }

  @Test
  void nothingIsWrittenAfterClose() throws IOException {
    DesktopSettingsStore preferences = open();
    preferences.change(settings -> settings.withTheme(Theme.LIGHT));
    preferences.close();
    Files.delete(folder.resolve("desktop.json"));

    tasks.doAll();

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void closeWaitsForARunningWriteAndWritesLast() throws Exception {
    List<Runnable> ended = new CopyOnWriteArrayList<>();
    DesktopSettingsStore preferences =
        DesktopSettingsStore.open(folder.resolve("desktop.json"), new TaskRunner(ended::add));
    SlowView slow = new SlowView();
    preferences.change(settings -> settings.withView("slow", new POJONode(slow)));
    await().atMost(LIMIT).until(() -> slow.writes.get() == 1);
    preferences.change(settings -> settings.withTheme(Theme.LIGHT));

    FutureTask<Boolean> end =
        new FutureTask<>(() -> {
          preferences.close();
          return true;
        });
    Thread closing = new Thread(end);
    closing.start();
    await().atMost(LIMIT).until(() -> end.isDone() || closing.getState() == Thread.State.BLOCKED);
    slow.goOn.countDown();
    end.get();
    await().atMost(LIMIT).until(() -> !ended.isEmpty());

    assertThat(open().get().theme()).isEqualTo(Theme.LIGHT);
  }

  @Test
  void aDamagedFileGivesDefaults() throws IOException {
    Files.writeString(folder.resolve("desktop.json"), "{ not json");

    assertThat(open().get()).isEqualTo(DesktopSettings.DEFAULTS);
  }

  @Test
  void aMissingFieldGetsItsDefault() throws IOException {
    Files.writeString(folder.resolve("desktop.json"), "{\"theme\": \"LIGHT\"}");

    assertThat(open().get()).isEqualTo(DesktopSettings.DEFAULTS.withTheme(Theme.LIGHT));
  }

  @Test
  void anUnreadableFieldDoesNotCostTheOthers() throws IOException {
    Files.writeString(
        folder.resolve("desktop.json"),
        "{\"window\": {\"x\": 1}, \"language\": \"KLINGON\", \"theme\": \"LIGHT\"}");

    assertThat(open().get()).isEqualTo(DesktopSettings.DEFAULTS.withTheme(Theme.LIGHT));
  }

  @Test
  void aFileOfANewerVersionIsNotOverwritten() throws IOException {
    String newer = "{\"format\": 99, \"chartsPerSecond\": 10}";
    Files.writeString(folder.resolve("desktop.json"), newer);

    open().change(settings -> settings.withTheme(Theme.LIGHT));
    tasks.doAll();

    assertThat(folder.resolve("desktop.json")).hasContent(newer);
  }

  @Test
  void aSavedClusterReplacesOneOfTheSameName() {
    DesktopSettings used =
        DesktopSettings.DEFAULTS
            .withClusterInUse(new SavedCluster("Docker", "http://127.0.0.1:5000", "old"))
            .withClusterInUse(new SavedCluster("Docker", "http://127.0.0.1:5010", "new"));

    assertThat(used.cluster()).isEqualTo("Docker");
    assertThat(used.clusters())
        .containsExactly(new SavedCluster("Docker", "http://127.0.0.1:5010", "new"));
  }

  /** Blocks the first write of the settings that contain it. */
  private static final class SlowView {
    final AtomicInteger writes = new AtomicInteger();
    final CountDownLatch goOn = new CountDownLatch(1);

    @JsonValue
    String text() throws InterruptedException {
      if (writes.incrementAndGet() == 1) {
        goOn.await();
      }
      return "";
    }
  }

  record View(List<String> columns) {}
}
