package io.trainyard.desktop.shared.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the unsaved changes that released versions wrote. {@code -Drecorded.write=VERSION} records
 * those of this version.
 */
class RecordedDraftsTest {
  private static final Path ALL = Path.of("src/test/resources/recorded-drafts");
  private static final String FILE = "desktop.json";

  /** Each action, and each way to name an item. */
  private static final Draft WRITTEN =
      new Draft(Map.of(), Map.of("a", "ant"), List.of("/data/new.csv", "/data/3.png"))
          .with(
              List.of(
                  Decision.label(stored("training", 7), "b"),
                  Decision.of(stored("validation", 0), Decision.Action.CONFIRM),
                  Decision.of(stored("test", 2), Decision.Action.LEAVE_OUT),
                  Decision.label(file("/data/1.png"), "ant"),
                  Decision.label(file("/data/2.png"), "b").with(Decision.Action.SAVED),
                  new Decision(file("/data/more.csv"), Decision.Action.LABEL, null, 12),
                  Decision.label(new Subject(null, 0, "/data/new.csv", "4", 5L, null), "c"),
                  Decision.label(Subject.ofRow(Map.of("size", "1.5")), "b")));

  @TempDir Path folder;

  private static Subject stored(String split, long index) {
    return new Subject(split, index, null, null, null, null);
  }

  private static Subject file(String path) {
    return new Subject(null, 0, path, null, null, null);
  }

  static List<Path> recordings() throws IOException {
    try (var folders = Files.list(ALL)) {
      return folders.sorted().toList();
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "recorded.write", matches = "[0-9][0-9a-z.-]+")
  void write() throws IOException {
    Path version = Files.createDirectories(ALL.resolve(System.getProperty("recorded.write")));
    DatasetChanges changes = new FakeWindow().withoutDataset(folder);
    changes.open("id", Optional.empty());
    changes.change(draft -> WRITTEN);
    Files.writeString(
        version.resolve(FILE), Json.pretty(changes.context().preferences().get()) + "\n");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void unsavedChangesOfReleasedVersionsAreOpened(Path recording) throws Exception {
    Files.copy(recording.resolve(FILE), folder.resolve(FILE));

    try (ChangedDataset own = new ChangedDataset(folder, SampleOptions.photos())) {
      assertThat(own.changes.draft().get()).isEqualTo(WRITTEN);
      assertThat(own.changes.draft().get().on(stored("training", 7)).map(Decision::label))
          .contains("b");
      assertThat(own.texts()).anyMatch(text -> text.contains("1 left out · 15 items added"));
    }
  }

  @Test
  void changesThatAReleasedVersionStoredForNoDatasetAreIgnored() throws IOException {
    Files.copy(ALL.resolve("0.3.0").resolve(FILE), folder.resolve(FILE));
    DatasetChanges changes = new FakeWindow().withoutDataset(folder);

    assertThat(changes.context().preferences().get().views()).containsKey("draft ");

    changes.open("id", Optional.empty());
    changes.open("", Optional.empty());

    assertThat(changes.draft().get()).isEqualTo(Draft.EMPTY);
  }
}
