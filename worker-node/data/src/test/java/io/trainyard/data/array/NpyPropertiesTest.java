package io.trainyard.data.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NpyPropertiesTest extends ArrayFixture {
  private static final List<String> TYPES =
      List.of("|i1", "|u1", "<i2", ">u2", ">i4", "<u4", "<i8", ">u8", "<f4", ">f4", "<f8");

  private final Random random = new Random(1);

  @Test
  void readsBackAnyArray() throws IOException {
    for (int round = 0; round < 200; round++) {
      String type = TYPES.get(random.nextInt(TYPES.size()));
      int[] lengths = random.ints(random.nextInt(5), 0, 20).toArray();
      int lowest = type.contains("u") ? 0 : -128;
      IntToDoubleFunction value = at -> lowest + pixel(at);
      String shape = shape(lengths).replaceAll("\\d+", random.nextBoolean() ? "$0" : "$0L");
      byte[] file =
          join(header(1 + random.nextInt(3), type, false, shape), values(type, value, lengths));

      try (NpzFile npz = NpzFile.open(zip("a.npz", Map.of("x", file)));
          NpyArray.Values values = npz.arrays().get(0).open()) {
        assertThat(npz.arrays().get(0).shape()).isEqualTo(IntStream.of(lengths).boxed().toList());
        double[] read = new double[IntStream.of(lengths).reduce(1, (a, b) -> a * b)];
        for (int at = 0; at < read.length; at++) {
          read[at] = values.number();
        }
        assertThat(read).isEqualTo(IntStream.range(0, read.length).mapToDouble(value).toArray());
      }
    }
  }

  @Test
  void refusesAChangedHeaderUnlessItStillFitsItsFile() throws IOException {
    byte[] valid = npy("<f4", at -> at, 3, 2);
    int refused = 0;
    for (int round = 0; round < 20_000; round++) {
      byte[] file = Arrays.copyOf(valid, round % 4 == 0 ? 1 + random.nextInt(120) : valid.length);
      file[random.nextInt(file.length)] =
          (byte) (random.nextBoolean() ? random.nextInt() : '0' + random.nextInt(10));
      try {
        NpyHeader header = NpyHeader.read("x", new ByteArrayInputStream(file), file.length);
        long bytes = header.shape().stream().reduce(header.type().bytes(), (a, b) -> a * b);
        assertThat(bytes).isIn(0L, (long) file.length - header.bytes());
      } catch (TrainyardException refusal) {
        assertThat(refusal).hasMessageMatching("x is no valid NumPy array: .*\\(byte \\d+\\)\\.");
        refused++;
      }
    }
    assertThat(refused).isBetween(5_000, 19_000);
  }

  @Test
  void refusesAShapeWhoseProductWrapsAround() {
    byte[] file = header(1, "|u1", false, shape(65536, 65536, 65536, 65536));

    assertThatThrownBy(() -> NpyHeader.read("x", new ByteArrayInputStream(file), file.length))
        .hasMessageContaining("do not fit its shape");
  }

  @ParameterizedTest
  @CsvSource({"3C00, 1", "3800, 0.5", "C000, -2", "7BFF, 65504", "0001, 0x1p-24", "7C00, Infinity"})
  void readsHalfFloats(String bits, double value) {
    ByteBuffer bytes = ByteBuffer.allocate(2).putShort(0, (short) Integer.parseInt(bits, 16));

    assertThat(NpyType.of(">f2").number(bytes)).isEqualTo(value);
  }
}
