package io.trainyard.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote.Found;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ImportNoteTest {
  @ParameterizedTest
  @EnumSource
  void isFoundInItsSentenceWithItsValues(ImportNote note) {
    // A sentence takes the first values that it needs, whatever their type.
    String sentence = note.sentence(12, 34, 56, 78);

    assertThat(ImportNote.find(sentence))
        .hasValueSatisfying(
            found -> {
              assertThat(found.note()).isEqualTo(note);
              assertThat(note.sentence(found.values().toArray())).isEqualTo(sentence);
            });
  }

  @Test
  void keepsTheNamesOfColumnsAndClassesAsTheyAre() {
    assertThat(
            ImportNote.find(
                "Class 2020 has only 3 of 70 training items: add more, or the model"
                    + " may never answer with them."))
        .contains(new Found(ImportNote.RARE_CLASS, List.of("2020", 3L, 70L)));
  }

  @Test
  void doesNotKnowOtherSentences() {
    assertThat(ImportNote.find("It is late.")).isEmpty();
    assertThat(ImportNote.find("Columns left out: " + "a".repeat(5_000) + ".")).isEmpty();
  }
}
