package io.trainyard.desktop.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ImportNoteTextsTest {
  private final ImportNoteTexts german = new ImportNoteTexts(new Translations(Language.GERMAN));

  @ParameterizedTest
  @EnumSource
  void everyNoteHasAGermanText(ImportNote note) {
    String sentence = note.sentence(12, 34, 56, 78, 90);

    assertThat(german.of(sentence)).isNotEqualTo(sentence).doesNotContain("{");
  }

  @Test
  void wordsListsAndReasonsWithinANote() {
    assertThat(
            german.of(
                "Columns left out: PassengerId (it has another number in each row, like an id),"
                    + " Name (it has long texts, or more than 1000 different ones) and 3 more."))
        .isEqualTo(
            "Weggelassene Spalten: PassengerId (sie hat in jeder Zeile eine andere Zahl, wie eine"
                + " ID), Name (sie hat lange Texte oder mehr als 1.000 verschiedene) und 3"
                + " weitere.");
  }

  @Test
  void wordsInvalidItemsWithTheirPlace() {
    assertThat(
            german.of(
                DatasetFault.ofLine(
                    "iris.csv", 1_002, null, "has 3 cells instead of 4, like 2 other lines")))
        .isEqualTo("iris.csv Zeile 1002 hat 3 Zellen statt 4 (ebenso 2 weitere Zeilen)");
    assertThat(german.of(DatasetFault.ofLine("iris.csv", 7, "species", "is no name of a class")))
        .isEqualTo("iris.csv Zeile 7, Spalte species enthält keinen Klassennamen");
    assertThat(german.of(DatasetFault.ofFile("cat/1.png", "is empty, like 1 other file")))
        .isEqualTo("cat/1.png ist leer (ebenso 1 weitere Datei)");
  }

  @Test
  void wordsInvalidItemsInEnglishAsTheCommandLineDoes() {
    ImportNoteTexts english = new ImportNoteTexts(new Translations(Language.ENGLISH));
    DatasetFault cells =
        DatasetFault.ofLine("a.csv", 1_002, "b", "has 3 cells instead of 4, like 2 other lines");

    assertThat(english.of(cells)).isEqualTo(cells.words());
    assertThat(english.of(DatasetFault.ofFile("x.png", "is new"))).isEqualTo("x.png is new");
  }

  @Test
  void keepsAnUnknownSentence() {
    assertThat(german.of("It is late.")).isEqualTo("It is late.");
  }

  @Test
  void givesTheWidthOfPicturesFirstAndOffersNoOtherSize() {
    assertThat(german.of(ImportNote.PICTURES_SCALED.sentence(60, 1_200, "224x168")))
        .isEqualTo(
            "60 von 1.200 Bildern wurden auf 168 × 224 Pixel skaliert und behalten ihre Proportionen.");
  }
}
