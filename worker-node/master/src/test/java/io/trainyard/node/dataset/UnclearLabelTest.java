package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.node.dataset.upload.UploadParser;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.DatasetUpload.Content;
import io.trainyard.node.service.UploadedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tables whose classes version 0.1.0 found, and that also have a number to predict. */
class UnclearLabelTest {
  private final Path folder;

  UnclearLabelTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Preis;Anteil;Baum     | %1$s;%2$s;%3$s | Baum     | Preis
          Baum;Anteil;Preis     | %3$s;%2$s;%1$s | Baum     | Preis
          Anteil;Baum;Wert      | %2$s;%3$s;%1$s | Baum     | Wert
          Anteil;category;price | %2$s;%3$s;%1$s | category | price
          """)
  void takesTheClassesAndSaysSoUnlessItMayAsk(
      String header, String row, String classes, String number) throws IOException {
    assertThatThrownBy(() -> read(header, row, 3, true)).hasMessageContaining("Which column");

    try (ParsedDataset guessed = read(header, row, 3, false)) {
      assertThat(guessed.balance().names()).containsExactly("Art a", "Art b", "Art c");
      assertThat(guessed.warnings())
          .containsExactly(ImportNote.LABEL_GUESSED.sentence(classes, number));
    }
  }

  @Test
  void manyRareWordsAreNotTakenForClasses() {
    assertThatThrownBy(() -> read("Preis;Anteil;Baum", "%s;%s;%s", 25, false))
        .hasMessageContaining("Which column");
  }

  private ParsedDataset read(String header, String row, int words, boolean ask) throws IOException {
    StringBuilder table = new StringBuilder(header + "\n");
    for (int i = 0; i < 90; i++) {
      String amount = (100 + i * 37 % 90) + ",50 €";
      String word = "Art " + (char) ('a' + i % words);
      table.append(String.format(Locale.ROOT, row + "\n", amount, i * 7 % 61 + " %", word));
    }
    UploadedFile file =
        new UploadedFile(Files.writeString(folder.resolve("t.csv"), table), "t.csv");
    return new UploadParser(FreeDiskCheck.of(folder, 1))
        .read(
            new DatasetUpload("t", new Content.Csv(file, null), UploadOptions.NONE, ask, null),
            folder);
  }
}
