package io.trainyard.data.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumpyReaderTest extends ArrayFixture {
  private static final int PIXELS = ROWS * COLUMNS;

  @ParameterizedTest
  @CsvSource({
    "x_train, y_train, x_test, y_test",
    "train_images, train_labels, test_images, test_labels",
    "trainX, trainY, testX, testY",
    "arr_0, arr_1, Xtest, Ytest"
  })
  void findsTheSplitsByTheirNames(String x, String y, String testX, String testY)
      throws IOException {
    try (ParsedDataset read =
        read(
            Map.of(
                x,
                pictures(COUNT),
                y,
                labels(COUNT),
                testX,
                pictures(4),
                testY,
                labels(4),
                "val_images",
                pictures(2),
                "val_labels",
                labels(2),
                "names",
                labels(2)))) {
      assertThat(read.training().items()).isEqualTo(COUNT);
      assertThat(read.validation().orElseThrow().items()).isEqualTo(2);
      assertThat(read.testItems()).isEqualTo(4);
      assertThat(read.warnings())
          .contains(
              ImportNote.CLASSES_FROM_ARRAY.sentence(x + " (12, 9, 8)", y),
              ImportNote.ARRAYS_UNUSED.sentence("names"));
    }
  }

  @ParameterizedTest
  @CsvSource({"|u1, 1", "<i8, 1", ">u2, 1", "<f4, 1", "<f4, 255", ">f8, 255"})
  void storesTheSamePixelsForEachType(String type, double divisor) throws IOException {
    byte[] x = npy(type, at -> pixel(at) / divisor, COUNT, ROWS, COLUMNS, 1);

    try (ParsedDataset read = read(Map.of("x", x, "y", labels(COUNT)))) {
      assertThat(read.training().itemShape().dimensions()).containsExactly(ROWS, COLUMNS);
      assertThat(item(read.training(), 1))
          .isEqualTo(IntStream.range(PIXELS, 2 * PIXELS).map(ArrayFixture::pixel).toArray());
      assertThat(read.warnings().contains(ImportNote.ARRAYS_SCALED.sentence("x")))
          .isEqualTo(divisor > 1);
    }
  }

  @Test
  void readsChannelsFirstAndLast() throws IOException {
    byte[] last = npy("|u1", ArrayFixture::pixel, COUNT, ROWS, COLUMNS, 3);
    IntToDoubleFunction planes =
        at -> pixel(at / (3 * PIXELS) * 3 * PIXELS + at % PIXELS * 3 + at / PIXELS % 3);

    for (byte[] x : List.of(last, npy("|u1", planes, COUNT, 3, ROWS, COLUMNS))) {
      try (ParsedDataset read = read(Map.of("x", x, "y", labels(COUNT)))) {
        assertThat(read.training().itemShape().dimensions()).containsExactly(ROWS, COLUMNS, 3);
        assertThat(item(read.training(), 0))
            .isEqualTo(IntStream.range(0, 3 * PIXELS).map(ArrayFixture::pixel).toArray());
      }
    }
  }

  @Test
  void readsEachFormOfLabels() throws IOException {
    byte[] columns = values("|b1", at -> at % COUNT % 2 == at / COUNT ? 1 : 0, COUNT, 2);
    byte[] wide = "ä\0\0öl\0".repeat(COUNT / 2).getBytes(Charset.forName("UTF-32LE"));

    assertLabels(npy("<f4", at -> 3 + at % 2 * 7, COUNT, 1), "3", "10");
    assertLabels(npy("<i2", at -> at % 2 * 2 - 1, COUNT), "-1", "1");
    assertLabels(npy("|b1", at -> at % 2, COUNT), "False", "True");
    assertLabels(npy("<f8", at -> at % 3 == at / 3 % 2 * 2 ? 1 : 0, COUNT, 3), "0", "2");
    assertLabels(join(header(1, "|b1", true, shape(COUNT, 2)), columns), "0", "1");
    assertLabels(join(header(1, "<U3", false, shape(COUNT)), wide), "ä", "öl");
  }

  private void assertLabels(byte[] y, String even, String odd) throws IOException {
    try (ParsedDataset read = read(Map.of("x", pictures(COUNT), "y", y))) {
      assertThat(read.balance().names()).containsExactly(even, odd);
      for (int index = 0; index < COUNT; index++) {
        assertThat(read.training().label(index)).isEqualTo(index % 2);
      }
    }
  }

  @Test
  void takesFractionsForANumberUnlessToldOtherwise() throws IOException {
    Map<String, byte[]> arrays =
        Map.of("x", pictures(COUNT), "age", npy("<f4", at -> at % 2 + 0.1, COUNT));

    try (ParsedDataset guessed = read(arrays);
        ParsedDataset told = read(arrays, Map.of("predict", "classes"))) {
      assertThat(LabelKind.of(guessed.preparation())).isEqualTo(LabelKind.NUMBER);
      assertThat(told.balance().names()).containsExactly("0.1", "1.1");
    }
  }

  @Test
  void asksWhichArrayHasTheLabels() throws IOException {
    Map<String, byte[]> arrays =
        Map.of(
            "x", pictures(COUNT), "fine", npy("|u1", at -> at % 3, COUNT), "coarse", labels(COUNT));

    assertRefused(arrays, "(--label). There is coarse (12,), fine (12,)");
    try (ParsedDataset read = read(arrays, Map.of("label", "fine", "resize", "16x16"))) {
      assertThat(read.balance().names()).hasSize(3);
      assertThat(read.training().itemShape().dimensions()).containsExactly(16, 16);
    }
  }

  @Test
  void takesASecondFileAsTheTestSetAndLeavesOutMissingLabels() throws IOException {
    byte[] gap = npy("<f8", at -> at == 3 ? Double.NaN : at % 2, COUNT);
    DatasetFile training = zip("a.npz", Map.of("x", pictures(COUNT), "y", gap));
    DatasetFile test = zip("b.npz", Map.of("x", pictures(4), "y", labels(4)));

    try (ParsedDataset read = read(training, Optional.of(test), Map.of())) {
      assertThat(read.testItems()).isEqualTo(4);
      assertThat(read.firstFaults()).extracting(DatasetFault::file).containsExactly("x[3]");
    }
  }

  @Test
  void refusesWhatIsAmbiguousOrNoPictures() {
    byte[] x = pictures(COUNT);
    byte[] y = labels(COUNT);
    byte[] rows = npy("|u1", at -> 2, COUNT, 784);

    assertRefused(
        Map.of("arr_0", x, "arr_1", y, "arr_2", x, "arr_3", y), "several arrays of pictures");
    assertRefused(Map.of("x", x), "no array with one label for each picture of x (12, 9, 8).");
    assertRefused(Map.of("x", x, "y", labels(5), "ids", y), "but y (5,)");
    assertRefused(Map.of("x", x, "y", npy("|u1", at -> 1, COUNT, 3)), "not one-hot in row 0");
    assertRefused(Map.of("x", rows, "y", y), "has no pictures, but x (12, 784), y (12,)");
    assertRefused(Map.of("x", rows, "y", y, "x_test", x, "y_test", y), "has no pictures");
    assertRefused(Map.of("x", npy("|u1", at -> 2, COUNT, 9, 9, 9), "y", y), "has no pictures");
    assertRefused(Map.of("x", npy("<f4", at -> 2, COUNT, 100, 3), "y", y), "has no pictures");
  }

  @ParameterizedTest
  @CsvSource({
    "-1, 1, from -1 to 1",
    "0, 2.8, from 0 to 2.8",
    "0, 4095, but pixels go",
    "0, NaN, NaN"
  })
  void refusesValuesThatAreNoPixels(double low, double high, String words) {
    byte[] x = npy("<f8", at -> at % 2 == 0 ? low : high, COUNT, ROWS, COLUMNS);

    assertRefused(Map.of("x", x, "y", labels(COUNT)), words);
  }

  @Test
  void loadsNoObjects() throws IOException {
    byte[] objects = join(header(1, "|O", false, shape(COUNT)), new byte[] {(byte) 0x80, 2});

    assertRefused(Map.of("x", objects, "y", labels(COUNT)), "x in a.npz has Python objects");
    assertRefused(Map.of("x", pictures(COUNT), "y", objects), "y in a.npz has Python objects");
    try (ParsedDataset read =
        read(Map.of("x", pictures(COUNT), "y", labels(COUNT), "z", objects))) {
      assertThat(read.warnings()).contains(ImportNote.ARRAYS_UNUSED.sentence("z"));
    }
  }

  @ParameterizedTest
  @CsvSource({"1000, is damaged or cut off", "9000000, unpacks to far more data"})
  void doesNotBelieveAHeaderAndADirectoryThatAgree(int count, String words) throws IOException {
    byte[] header = header(1, "|u1", false, shape(count, ROWS, COLUMNS));
    DatasetFile file = zip("a.npz", Map.of("x", join(header, new byte[PIXELS]), "y", labels(1000)));
    byte[] bytes = Files.readAllBytes(file.path());
    int directory = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("PK\1\2");
    ByteBuffer.wrap(bytes)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(directory + 24, header.length + count * PIXELS);
    Files.write(file.path(), bytes);

    assertThatThrownBy(() -> read(file, Optional.empty(), Map.of()))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining(words);
  }

  @ParameterizedTest
  @CsvSource({"3 9 9, 1, 3", "3 9 9, 3, 1", "9 9 3, 1, 1", "9 9, 3, 1", "72, 1, 1", "20 72, 1, 20"})
  void countsNewPicturesByTheModel(String shape, int channels, int count) {
    List<Integer> lengths = Stream.of(shape.split(" ")).map(Integer::valueOf).toList();

    assertThat(PictureLayout.forModel(lengths, ItemShape.of(ROWS, COLUMNS, channels)))
        .map(PictureLayout::count)
        .contains(count);
  }

  private void assertRefused(Map<String, byte[]> arrays, String words) {
    assertThatThrownBy(() -> read(arrays))
        .isInstanceOf(TrainyardException.class)
        .hasMessageContaining(words);
  }
}
