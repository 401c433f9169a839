package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.awt.Color;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NumberedPicturesTest {
  private static final int PICTURES = 50;

  @TempDir Path folder;

  /** Grey pictures whose brightness is their position, and a table with a row for each. */
  private static PictureArchiveBuilder listed(
      IntFunction<String> folders, String columns, IntFunction<String> cells) {
    PictureArchiveBuilder archive = new PictureArchiveBuilder();
    StringBuilder table = new StringBuilder("file;" + columns + "\n");
    for (int i = 0; i < PICTURES; i++) {
      archive.add(
          folders.apply(i) + "p" + i + ".png",
          PictureArchiveBuilder.png(PictureArchiveBuilder.plain(8, 8, new Color(i, i, i))));
      table.append("p").append(i).append(".png;").append(cells.apply(i)).append('\n');
    }
    return archive.add("labels.csv", table.toString().getBytes(StandardCharsets.UTF_8));
  }

  private ParsedDataset read(PictureArchiveBuilder archive, Map<String, String> options)
      throws IOException {
    return new PictureFolderReader()
        .read(
            new Upload(
                Upload.SentAs.ARCHIVE,
                DatasetFile.of(archive.write(folder.resolve("a.zip")), "a.zip"),
                Optional.empty(),
                UploadOptions.of(options),
                folder,
                new StagingLimits(1 << 28, () -> {})));
  }

  private static void assertLabels(
      ParsedDataset dataset, IndexedItems items, IntFunction<String> ofBrightness)
      throws IOException {
    NumberLabel label = Objects.requireNonNull(NumberLabel.of(dataset.preparation()));
    for (int i = 0; i < items.items(); i++) {
      ByteBuffer pixels = ByteBuffer.allocate(items.itemBytes());
      items.read(i, pixels);
      assertThat(label.textOf(items.labelValues(i)[0]))
          .isEqualTo(ofBrightness.apply(pixels.get(0)));
      assertThat(items.label(i)).isZero();
    }
  }

  @Test
  void aTableGivesNumbersWithUnitsAndGaps() throws IOException {
    try (ParsedDataset dataset =
        read(listed(i -> "images/", "weight", i -> i == 3 ? "NA" : i + ",5 kg"), Map.of())) {
      assertLabels(dataset, dataset.training(), i -> i + ".5");
      assertThat(dataset.items()).isEqualTo(PICTURES - 1);
      assertThat(dataset.warnings())
          .contains("Column weight of the table labels.csv gives the numbers.");
    }
  }

  @Test
  void aNamedColumnCountsInsteadOfTheFolders() throws IOException {
    PictureArchiveBuilder archive =
        listed(
            i -> (i < 20 ? "train/" : i < 25 ? "val/" : "test/") + (i % 2 == 0 ? "cat/" : "dog/"),
            "age;price",
            i -> i % 9 + ";" + 10 * i);

    try (ParsedDataset dataset = read(archive, Map.of("label", "Price"))) {
      assertLabels(dataset, dataset.validation().orElseThrow(), i -> Integer.toString(10 * i));
      assertLabels(dataset, dataset.test().orElseThrow(), i -> Integer.toString(10 * i));
    }
    assertThatThrownBy(() -> read(archive, Map.of("predict", "number")))
        .hasMessageContaining("number to predict: age, price?");
    assertThatThrownBy(() -> read(archive, Map.of("label", "size")))
        .hasMessageContaining("no column \"size\", but age, price");
  }

  @Test
  void codesInATableStayClasses() throws IOException {
    try (ParsedDataset dataset = read(listed(i -> "", "label", i -> "" + i % 25), Map.of())) {
      assertThat(dataset.balance().names()).hasSize(25).startsWith("0", "1", "2");
    }
  }

  @Test
  void numbersThatNobodyAskedForLeaveTheClassesOfFolders() throws IOException {
    PictureArchiveBuilder archive =
        listed(i -> i == 0 ? "" : i < 9 ? "cat/" : "dog/", "bytes", i -> "" + (900 + 7 * i));

    try (ParsedDataset dataset = read(archive, Map.of())) {
      assertThat(dataset.balance().names()).containsExactly("cat", "dog");
    }
  }

  @Test
  void theNamesOfFoldersCanBeNumbers() throws IOException {
    Map<String, String> number = Map.of("predict", "number");

    try (ParsedDataset dataset =
        read(listed(i -> 20 + i / 5 + "/", "a", i -> "").without("labels"), number)) {
      assertLabels(dataset, dataset.training(), i -> Integer.toString(20 + i / 5));
    }
    assertThatThrownBy(() ->
            read(listed(i -> i < 9 ? "cat/" : "dog/", "a", i -> "").without("labels"), number))
        .hasMessageContaining("\"cat\" is no number");
  }

  @Test
  void mergesSimilarClassesIfAsked() throws IOException {
    PictureArchiveBuilder archive =
        listed(i -> i < 9 ? "Cat/" : i < 20 ? "cat./" : "dog/", "a", i -> "");

    try (ParsedDataset dataset = read(archive, Map.of("mergeClasses", "true"))) {
      assertThat(dataset.balance().names()).containsExactly("Cat", "dog");
      assertThat(dataset.warnings()).contains("Classes Cat / cat. were merged.");
    }
  }
}
