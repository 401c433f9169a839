package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.UnfamiliarCell;
import io.trainyard.contract.run.ModelType;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RemarkTextsTest {
  private final RemarkTexts german = new RemarkTexts(new Translations(Language.GERMAN));

  @Test
  void saysWhyARowIsUnfamiliar() {
    Prediction row =
        prediction(
            true,
            new UnfamiliarCell("length", "5000", "0.7", "6.4"),
            new UnfamiliarCell("port", null, null, null));

    assertThat(german.unfamiliar(row))
        .containsExactly(
            "Anders als die Trainingsdaten: Die Antwort ist unzuverlässig.",
            "length 5000; gelernt wurde 0.7 bis 6.4",
            "port hat ein unbekanntes Wort");
  }

  @Test
  void aFamiliarRowHasOnlyItsNotes() {
    assertThat(german.unfamiliar(prediction(false))).isEmpty();
    assertThat(german.unfamiliar(prediction(null))).isEmpty();
    assertThat(german.notes(prediction(false)))
        .containsExactly("„abc“ ist für age nicht lesbar; stattdessen gilt 28.");
  }

  private static Prediction prediction(@Nullable Boolean unfamiliar, UnfamiliarCell... cells) {
    List<String> notes =
        List.of(ImportNote.CELL_UNREADABLE.sentence("age", "abc", "a number", "28"));
    return new Prediction(
        "a",
        null,
        ModelType.MLP,
        Prediction.Stage.FINAL,
        "m",
        1,
        1,
        List.of(),
        null,
        1,
        true,
        notes,
        null,
        unfamiliar,
        List.of(cells),
        null,
        null);
  }
}
