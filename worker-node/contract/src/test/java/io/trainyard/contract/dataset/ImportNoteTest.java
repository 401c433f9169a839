package io.trainyard.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ImportNote.Found;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ImportNoteTest {
  @ParameterizedTest
  @EnumSource
  void isFoundInItsSentenceWithItsValues(ImportNote note) {
    // A sentence takes the first values that it needs, whatever their type.
    String sentence = note.sentence(12, 34, 56, 78, 90);

    assertThat(ImportNote.find(sentence))
        .hasValueSatisfying(found -> {
          assertThat(found.note()).isEqualTo(note);
          assertThat(note.sentence(found.values().toArray())).isEqualTo(sentence);
        });
  }

  @ParameterizedTest
  @EnumSource
  void keepsTheEnglishThatReleasedClientsMatch(ImportNote note) throws IOException {
    Properties released = new Properties();
    try (InputStream file = ImportNoteTest.class.getResourceAsStream("released-notes.properties")) {
      released.load(file);
    }
    String format = Objects.requireNonNull(released.getProperty(note.name()), "Add the new note.");
    List<Object> values = new ArrayList<>();
    for (Matcher place = Pattern.compile("%[ds]").matcher(format); place.find(); ) {
      long number = 1_234_567L + values.size();
      values.add(place.group().equals("%d") ? number : "it's “{0}” $1 \\E <plain>" + number);
    }
    String sentence = String.format(Locale.ROOT, format, values.toArray());

    assertThat(note.sentence(values.toArray())).isEqualTo(sentence);
    assertThat(ImportNote.find(sentence)).contains(new Found(note, values));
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
