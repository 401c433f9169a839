package io.trainyard.data.picture.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.picture.PictureArchiveBuilder;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParquetPicturesTest extends PictureRowsFixture {
  private static final String NAMES = "[\"zebra\",\"ant\",\"moth\"]";

  private static byte[] png(int seed) {
    BufferedImage image = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
    image.getRaster().setPixels(0, 0, SIDE, SIDE, spot(seed));
    return PictureArchiveBuilder.png(image);
  }

  private static byte[] part(int from, int to, @Nullable String names) throws IOException {
    return HuggingFaceFile.of(
        IntStream.range(from, to).mapToObj(ParquetPicturesTest::png).toList(),
        IntStream.range(from, to).map(row -> row % 3).toArray(),
        names);
  }

  private DatasetFile zip(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (var file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return file(bytes.toByteArray());
  }

  @Test
  void picturesAreLearnedAndAnsweredWithTheNamesOfTheirClasses() throws IOException {
    DatasetFile file = file(part(0, 12, NAMES));
    try (ParsedDataset dataset = read(file, Optional.of(file(part(12, 15, NAMES))))) {
      assertThat(dataset.balance().names()).containsExactly("ant", "moth", "zebra");
      assertThat(item(dataset.training(), 4)).isEqualTo(spot(4));
      assertThat(item(dataset.test().orElseThrow(), 1)).isEqualTo(spot(13));
    }
    Answers answers = answer(plainPreparer(), file);
    assertThat(answers.columns).containsExactly("label");
    assertThat(answers.labels).hasSize(12).startsWith("zebra", "ant", "moth");
    assertThat(answers.items.get(4)).isEqualTo(spot(4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"data/%s-0000%d-of-00002.parquet", "%s/000%d.parquet"})
  void theNamesOfThePartsGiveTheSplits(String path) throws IOException {
    DatasetFile parts =
        zip(
            Map.of(
                path.formatted("train", 0), part(0, 6, null),
                path.formatted("train", 1), part(6, 12, null),
                path.formatted("validation", 0), part(12, 15, null),
                path.formatted("test", 0), part(15, 19, null)));
    try (ParsedDataset dataset = read(parts, Optional.empty())) {
      assertThat(dataset.balance().names()).containsExactly("0", "1", "2");
      assertThat(dataset.training().items()).isEqualTo(12);
      assertThat(dataset.validation().orElseThrow().items()).isEqualTo(3);
      assertThat(item(dataset.test().orElseThrow(), 3)).isEqualTo(spot(18));
      assertThat(codes(dataset)).contains("SPLITS_FROM_FILES");
    }
  }

  @Test
  void damagedAndUnlabelledPicturesAreLeftOutAndNamed() throws IOException {
    List<byte[]> files =
        new ArrayList<>(IntStream.range(0, 10).mapToObj(ParquetPicturesTest::png).toList());
    files.set(2, Arrays.copyOf(files.get(2), 40));
    byte[] table = HuggingFaceFile.of(files, new int[] {0, 1, 0, 1, 0, 1, 0, 1, 0, -1}, NAMES);
    try (ParsedDataset dataset = read(file(table), Optional.empty())) {
      assertThat(dataset.items()).isEqualTo(8);
      assertThat(dataset.firstFaults()).extracting(DatasetFault::line).containsExactly(4L);
      assertThat(dataset.warnings()).contains("One row has no class and was left out.");
    }
  }

  @Test
  void soundsInTheSameFormAreNoPictures() throws IOException {
    byte[] wave = "RIFF\0\0\0\0WAVEfmt ".getBytes(StandardCharsets.US_ASCII);
    DatasetFile file = file(HuggingFaceFile.of(List.of(wave, wave), new int[] {0, 1}, NAMES));

    assertThat(EmbeddedPictures.columnIn(file, folder)).isEmpty();
  }

  @Test
  void aDamagedFileIsReadOrRefusedAndLeavesNothingBehind() throws IOException {
    Random random = new Random(3);
    byte[] whole = part(0, 9, NAMES);
    int refused = 0;
    for (int round = 0; round < 100; round++) {
      byte[] damaged = whole.clone();
      damaged[damaged.length - 1 - random.nextInt(round % 2 == 0 ? 300 : damaged.length)] ^=
          (byte) (1 + random.nextInt(255));
      try (ParsedDataset dataset = read(file(damaged), Optional.empty())) {
        assertThat(dataset.items()).isBetween(6L, 9L);
      } catch (TrainyardException e) {
        assertThat(e.code()).isEqualTo(ErrorCode.INVALID_DATASET);
        refused++;
      }
    }
    assertThat(refused).isPositive();
    assertThat(folder)
        .isDirectoryNotContaining(path -> !path.getFileName().toString().startsWith("given"));
  }
}
