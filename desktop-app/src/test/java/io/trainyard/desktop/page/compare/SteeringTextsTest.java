package io.trainyard.desktop.page.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.Outcome;
import io.trainyard.client.compare.Setting;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SteeringTextsTest {
  private static final RunView PLAIN =
      SampleRuns.run("plain", RunState.SUCCEEDED, run -> run.putArray("steering"));

  private final SteeringTexts german = new SteeringTexts(new Translations(Language.GERMAN));

  private static RunView steered(int epochs) {
    return SampleRuns.run(
        "steered",
        RunState.SUCCEEDED,
        run -> {
          var changes = run.putArray("steering");
          for (SteerKey key : SteerKey.values()) {
            changes
                .addObject()
                .put("key", key.name())
                .put("value", key == SteerKey.EPOCHS ? epochs : 0.0005)
                .put("request", changes.size())
                .put("requestedAt", "2026-11-23T20:00:00Z")
                .put("iteration", 1_500);
          }
        });
  }

  @ParameterizedTest
  @CsvSource({"1, 1 Epoche", "12, 12 Epochen"})
  void wordsChangesDuringTheTrainingInTheLanguageOfTheWindow(int epochs, String text) {
    RunView steered = steered(epochs);
    Setting english = new Setting(Setting.Key.STEERED, null, List.of("-", "epochs 12 after 1500"));
    Setting seed = new Setting(Setting.Key.SEED, null, List.of("1", "2"));
    Comparison comparison =
        new Comparison(
            List.of(
                Outcome.of(PLAIN, SampleRuns.NO_SERIES), Outcome.of(steered, SampleRuns.NO_SERIES)),
            List.of(seed, english),
            List.of(),
            Map.of());

    Comparison translated =
        german.translated(comparison, id -> id.equals("plain") ? PLAIN : steered);

    assertThat(translated.differing().get(0)).isEqualTo(seed);
    assertThat(translated.differing().get(1).values().get(0)).isEqualTo("–");
    assertThat(translated.differing().get(1).values().get(1).lines())
        .containsExactlyInAnyOrder(
            "Lernrate 0,0005 nach Schritt 1.500",
            text + " nach Schritt 1.500",
            "beendet nach Schritt 1.500");
  }
}
