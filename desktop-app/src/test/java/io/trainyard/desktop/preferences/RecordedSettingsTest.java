package io.trainyard.desktop.preferences;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.Theme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads the settings that released versions wrote. {@code -Drecorded.write=VERSION} records those
 * of this version.
 */
class RecordedSettingsTest {
  private static final Path ALL = Path.of("src/test/resources/recorded");
  private static final DesktopSettings WRITTEN =
      DesktopSettings.DEFAULTS
          .withTheme(Theme.LIGHT)
          .withLanguage(Language.GERMAN)
          .withWindow(new WindowBounds(10, 20, 1300, 900, false))
          .withClusters(List.of(new SavedCluster("lab", "http://10.0.0.5:5000", "secret")), "lab")
          .withChartsPerSecond(5);

  static List<Path> recordings() throws IOException {
    try (var folders = Files.list(ALL)) {
      return folders.sorted().toList();
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "recorded.write", matches = "[0-9][0-9a-z.-]+")
  void write() throws IOException {
    Path folder = Files.createDirectories(ALL.resolve(System.getProperty("recorded.write")));
    Files.writeString(folder.resolve("desktop.json"), Json.pretty(WRITTEN) + "\n");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void settingsOfReleasedVersionsAreRead(Path recording) {
    DesktopSettingsStore preferences =
        DesktopSettingsStore.open(
            recording.resolve("desktop.json"), new ManualTaskExecutor().tasks());

    assertThat(preferences.get().withChartsPerSecond(5)).isEqualTo(WRITTEN);
  }
}
