package io.trainyard.data.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Folders that each count their files anew and have a table, and tables that cannot be read. */
class FolderTablesTest extends ExportFixture {
  private void day(String table, String file, String... species) throws IOException {
    add(12, file::formatted);
    table(
        table,
        "file,species",
        12,
        i ->
            file.substring(file.lastIndexOf('/') + 1).formatted(i)
                + ","
                + species[i % species.length]);
  }

  private void day(int day, String... species) throws IOException {
    day("day" + day + "/labels.csv", "day" + day + "/%d.png", species);
  }

  @ParameterizedTest
  @CsvSource({
    "day#/labels.csv, day#/%d.png",
    "day#/labels.csv, day#/%d.wav",
    "day#/labels.csv, day#/%d.txt",
    "day#/meta/labels.txt, day#/images/%d.png",
    "labels/day#.csv, images/day#/%d.png",
    "day#_labels.csv, day#/%d.png",
    "site#/may/labels.csv, site#/may/%d.png"
  })
  void aTableNamesTheFilesOfItsOwnFolder(String table, String file) throws IOException {
    day(table.replace('#', '1'), file.replace('#', '1'), "deer", "fox");
    day(table.replace('#', '2'), file.replace('#', '2'), "boar", "owl");
    add(12, file.replace('#', '3')::formatted);

    assertThat(counts(read("label=species"))).isEqualTo("boar 6, deer 6, fox 6, owl 6");
  }

  @Test
  void manyFoldersInAnyOrderKeepTheirLabelsAlsoIfEachHasOnlyOne() throws IOException {
    List<Integer> days = new ArrayList<>(IntStream.range(0, 12).boxed().toList());
    Collections.shuffle(days, new Random(1));
    for (int day : days) {
      day(day, CLASSES.get(day % 3));
    }

    assertThat(counts(read("label=species"))).isEqualTo("healthy 48, rust 48, scab 48");
  }

  @Test
  void theTablesBesideClipsAreNoRecordings() throws IOException {
    for (String day : List.of("a", "b", "c", "d")) {
      add(20, i -> day + "/" + i + ".wav");
      table(
          day + "/labels.csv",
          "file,level,species",
          20,
          i -> i + ".wav," + Math.sin(i + day.charAt(0)) + "," + CLASSES.get(day.charAt(0) % 2));
    }

    ParsedDataset dataset = read("label=species");

    assertThat(dataset.preparation()).isInstanceOf(SoundPreparation.class);
    assertThat(counts(dataset)).isEqualTo("healthy 40, rust 40");
  }

  @Test
  void foldersWithinSplitsHaveTheirOwnTables() throws IOException {
    day("train/may/labels.csv", "train/may/%d.png", "deer", "fox");
    day("test/may/labels.csv", "test/may/%d.png", "fox", "fox", "deer");

    assertThat(read().balance().counts()).extracting(ClassCount::test).containsExactly(4L, 8L);
  }

  @Test
  void aTableStillNamesFilesElsewhereThatHaveNoNamesake() throws IOException {
    add(12, i -> "day" + i / 6 + "/" + i + ".png");
    table("day0/labels.csv", "file,species", 12, i -> i + ".png," + CLASSES.get(i % 2));

    assertThat(counts(read("label=species"))).isEqualTo("healthy 6, rust 6");
  }

  @Test
  void aFolderMayHaveOneNumberForAllItsFiles() throws IOException {
    day(1, "1.5", "2.25", "7.5", "3.1");
    day(2, "4.5");

    assertThat(read("label=species", "predict=number").items()).isEqualTo(24);
  }

  @Test
  void withoutALabelTheColumnIsOffered() throws IOException {
    day(1, "deer", "fox");
    day(2, "boar", "owl");

    assertThat(read().warnings())
        .contains(ImportNote.FOLDERS_NOT_TABLE.sentence("day1/labels.csv", "species"));
  }

  private void ragged(String name) {
    table(name, "file,species", 12, i -> i + ".png,owl" + (i == 5 ? ",young,wet" : ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"labels.csv", "seen.txt"})
  void anUnreadableTableIsRefusedWithItsLine(String name) throws IOException {
    add(12, i -> i + ".png");
    ragged(name);

    assertThatThrownBy(this::read).hasMessageContainingAll(name + " cannot be read", "line 7");
  }

  @Test
  void oneUnreadableTableOfSeveralIsNamedButNoLicence() throws IOException {
    day(1, "deer", "fox");
    day(2, "owl");
    ragged("day2/labels.csv");
    text(
        "LICENSE.txt",
        "Use it, please\nfor this, or that\nbut, if so, say it, too\nthank you, all\n");

    assertThat(read("label=species").warnings())
        .anyMatch(
            note -> note.startsWith("No labels were read from day2/labels.csv: labels.csv line 7"));
  }

  @Test
  void aTableAboveTheLimitIsNotCut() throws IOException {
    add(12, i -> CLASSES.get(i % 2) + "/" + i + ".png");
    files.put("labels.csv", new byte[FileListings.MAX_TABLE_BYTES + 1]);

    assertThatThrownBy(() -> read("label=species")).hasMessageContainingAll("labels.csv", "64 MB");
    assertThat(read().warnings()).anyMatch(note -> note.contains("64 MB"));
  }

  @ParameterizedTest
  @CsvSource({"test, metadata.csv", "train, costs.csv"})
  void anotherUnreadableTableRefusesNoPartlyLabelledFiles(String rest, String other)
      throws IOException {
    day("train.csv", "train/%d.png", "deer", "fox");
    add(20, i -> rest + "/" + (100 + i) + ".png");
    table(other, "what,who", 12, i -> i == 5 ? "a,b,c,d" : "a,b");

    assertThat(counts(read())).isEqualTo("deer 6, fox 6");
  }

  @Test
  void anUnreadableTableOfMostFilesIsRefused() throws IOException {
    day(1, "deer", "fox");
    add(20, i -> "day2/" + i + ".png");
    ragged("day2/seen.csv");

    assertThatThrownBy(() -> read("label=species")).hasMessageContaining("seen.csv cannot be read");
  }

  @Test
  void namesakesInOneFolderDoNotHideTheFilesOfAnother() throws IOException {
    add(12, i -> (i < 6 ? "photos/" : "extra/") + i + ".png");
    add(4, i -> "new/" + i + ".png");
    table("photos.csv", "file,species", 12, i -> i + ".png," + CLASSES.get(i % 2));

    assertThat(counts(read("label=species"))).isEqualTo("healthy 6, rust 6");
  }

  @Test
  void placeholdersDeepInATestAreNoClass() throws IOException {
    day("train/meta/labels.csv", "train/%d.png", "deer", "fox");
    day("test/meta/labels.csv", "test/%d.png", "deer");

    assertThat(counts(read())).isEqualTo("deer 6, fox 6");
  }
}
