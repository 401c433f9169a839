package io.trainyard.data.idx;

import static io.trainyard.data.idx.IdxFileBytes.gzip;
import static io.trainyard.data.idx.IdxFileBytes.head;
import static io.trainyard.data.idx.IdxFileBytes.images;
import static io.trainyard.data.idx.IdxFileBytes.join;
import static io.trainyard.data.idx.IdxFileBytes.labels;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class IdxFaultsTest {
  private static final byte[] FOUR = new byte[4];

  @TempDir Path folder;

  static Stream<Arguments> brokenImages() {
    return Stream.of(
        Arguments.of(
            "no IDX file",
            "PNG and so on".getBytes(StandardCharsets.US_ASCII),
            0L,
            "two zero bytes"),
        Arguments.of("empty", new byte[0], 0L, "ends within its magic number"),
        Arguments.of("unknown type", join(head(0x7f, 1, 2, 2), FOUR), 2L, "type byte 0x7f"),
        Arguments.of("floats", join(head(0x0d, 1, 1), FOUR), 2L, "unsigned bytes"),
        Arguments.of("no dimensions", head(0x08), 3L, "0 dimensions"),
        Arguments.of("too many", join(head(0x08, 1, 1, 1, 1, 1, 1), FOUR), 3L, "6 dimensions"),
        Arguments.of("labels instead", labels(1, 2, 3), 3L, "swapped"),
        Arguments.of("head cut off", Arrays.copyOf(head(0x08, 2, 2, 2), 9), 8L, "dimensions"),
        Arguments.of("zero items", head(0x08, 0, 28, 28), 4L, "zero items"),
        Arguments.of("a dimension of 0", head(0x08, 1, 0, 28), 8L, "dimension of 0"),
        Arguments.of(
            "a dimension of 2^31", head(0x08, 1, 28, 1 << 31), 12L, "dimension of 2147483648"),
        Arguments.of(
            "an item beyond any number",
            head(0x08, 1, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE),
            8L,
            "larger than the limit"),
        Arguments.of("truncated", join(head(0x08, 2, 2, 2), FOUR), 20L, "cut off"),
        Arguments.of(
            "trailing", join(head(0x08, 1, 2, 2), FOUR, FOUR), 20L, "has extra data after"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("brokenImages")
  void rejectsInvalidImagesWithThePosition(String name, byte[] bytes, long offset, String words)
      throws IOException {
    checkError(error(bytes), offset, words);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("brokenImages")
  void rejectsCompressedInvalidImagesWithThePosition(
      String name, byte[] bytes, long offset, String words) throws IOException {
    checkError(error(gzip(bytes)), offset, words);
  }

  @Test
  void rejectsDamagedGzip() throws IOException {
    byte[] packed = gzip(images(50, 9, 9));

    checkError(error(Arrays.copyOf(packed, 40)), -1, "damaged or cut off");
    packed[packed.length - 6] ^= 1;
    checkError(error(packed), -1, "damaged");
  }

  @Test
  void unpacksAGzipBombOnlyToItsDeclaredLength() throws IOException {
    byte[] bomb = gzip(join(head(0x08, 1, 2, 2), new byte[50_000_000]));

    checkError(error(bomb), 20, "has extra data after");
    assertThat(largestStagedFile()).isZero();
  }

  @Test
  void rejectsFilesAboveTheLimitBeforeUnpacking() throws IOException {
    Path file = IdxFileBytes.write(folder, "big", gzip(images(100, 10, 10)));

    InvalidIdxFileException error =
        catchThrowableOfType(
            InvalidIdxFileException.class,
            () -> IdxFile.open(IdxFileRole.TRAIN_IMAGES, file, folder, 5_000));

    checkError(error, 4, "more than the limit of 5000");
  }

  @Test
  void rejectsImagesInPlaceOfLabels() throws IOException {
    checkError(labelError(images(2, 2, 2)), 3, "swapped");
  }

  @Test
  void rejectsLabelsOutOfRangeWithThePosition() throws IOException {
    byte[] shorts = join(head(0x0b, 3), new byte[] {0, 1, 3, (byte) 0xe8, 0, 2});
    checkError(labelError(shorts), 10, "label 1000");
    byte[] negative = join(head(0x0c, 1), new byte[] {-1, -1, -1, -1});
    checkError(labelError(negative), 8, "label -1");
    checkError(labelError(join(head(0x0e, 1), FOUR, FOUR)), 2, "DOUBLE");
  }

  private InvalidIdxFileException error(byte[] bytes) throws IOException {
    Path file = IdxFileBytes.write(folder, "broken", bytes);
    return catchThrowableOfType(
        InvalidIdxFileException.class,
        () ->
            IdxFile.open(IdxFileRole.TRAIN_IMAGES, file, folder, StagingLimits.MAX_FILE_BYTES)
                .close());
  }

  private InvalidIdxFileException labelError(byte[] bytes) throws IOException {
    Path file = IdxFileBytes.write(folder, "broken", bytes);
    return catchThrowableOfType(
        InvalidIdxFileException.class,
        () ->
            IdxLabels.open(IdxFileRole.TEST_LABELS, file, folder, StagingLimits.MAX_FILE_BYTES)
                .close());
  }

  private static void checkError(InvalidIdxFileException error, long offset, String words) {
    assertThat(error).isNotNull();
    assertThat(error.code()).isEqualTo(ErrorCode.INVALID_DATASET);
    String role = String.valueOf(error.problem().field()).replace('-', ' ');
    assertThat(error).hasMessageContaining(words).hasMessageStartingWith("The " + role + " file");
    if (offset >= 0) {
      assertThat(error).hasMessageEndingWith("(byte " + offset + ").");
    }
  }

  private long largestStagedFile() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".staged"))
          .mapToLong(file -> file.toFile().length())
          .max()
          .orElse(0);
    }
  }
}
