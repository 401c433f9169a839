package io.trainyard.data.table.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ParquetFileTest {
  @TempDir Path folder;

  private static SchemaElement field(String name, Type type) {
    return new SchemaElement(name).setType(type);
  }

  private static byte[] table(CompressionCodec codec) throws IOException {
    return new ParquetBuilder(codec)
        .column(field("word", Type.BYTE_ARRAY), new byte[] {3, 0, 0, 0, 'a', ',', 'b'})
        .column(field("size", Type.DOUBLE), BytesUtils.longToBytes(Double.doubleToLongBits(1.5)))
        .column(
            field("day", Type.INT32).setConverted_type(ConvertedType.DATE),
            BytesUtils.intToBytes(31))
        .column(
            field("at", Type.INT64).setConverted_type(ConvertedType.TIMESTAMP_MICROS),
            BytesUtils.longToBytes(61_020_000))
        .column(
            field("price", Type.INT32).setConverted_type(ConvertedType.DECIMAL).setScale(2),
            BytesUtils.intToBytes(-1999))
        .column(
            field("__index_level_0__", Type.INT32).setConverted_type(ConvertedType.UINT_32),
            BytesUtils.intToBytes(-1))
        .bytes();
  }

  private String text(byte[] bytes) throws IOException {
    DatasetFile file = DatasetFile.of(Files.write(folder.resolve("a"), bytes), "a");
    try (ConvertedFile converted = ConvertedFile.of(file, folder)) {
      return converted.temporary() ? Files.readString(converted.path()) : "unchanged";
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"UNCOMPRESSED", "SNAPPY", "GZIP", "ZSTD"})
  void readsValuesWithTheirMeaning(CompressionCodec codec) throws IOException {
    String row = "\"a,b\",1.5,1970-02-01,1970-01-01 00:01:01.02,-19.99,4294967295\n";

    assertThat(text(table(codec))).isEqualTo("word,size,day,at,price\n" + row + "\n" + row);
    assertThat(folder.toFile().list()).containsExactly("a");
  }

  @Test
  void leavesOutListsAndBinaryDataUnlessTheyAreTheLabel() throws IOException {
    byte[] bytes =
        new ParquetBuilder(CompressionCodec.UNCOMPRESSED)
            .column(
                field("tags", Type.INT32).setRepetition_type(FieldRepetitionType.REPEATED),
                new byte[4])
            .column(field("photo", Type.BYTE_ARRAY), new byte[] {1, 0, 0, 0, -1})
            .column(field("size", Type.INT32), new byte[4])
            .bytes();

    try (TableText text =
        TableText.open(DatasetFile.of(Files.write(folder.resolve("a"), bytes), "a"), folder)) {
      assertThat(text.head()).isEqualTo("size\n0\n\n0\n");
      assertThat(text.warnings())
          .containsExactly("Columns with lists, maps or binary data were left out: tags, photo.");
      text.checkLabel("size");
      assertThatThrownBy(() -> text.checkLabel("Tags"))
          .hasMessageContaining("so it cannot be the label");
    }
  }

  @Test
  void refusesRareCompressionsAndCutFilesInOneSentence() {
    assertThatThrownBy(() -> text(table(CompressionCodec.BROTLI)))
        .hasMessageStartingWith("a is compressed with BROTLI");
    assertThatThrownBy(() -> text(Arrays.copyOf(table(CompressionCodec.GZIP), 40)))
        .hasMessage("a is damaged or cut off.");
  }

  /** The four bytes spell a length or a count that needs gigabytes. */
  @Test
  void damageAnywhereIsRefusedWithoutExhaustingTheMemory() throws IOException {
    byte[] whole = table(CompressionCodec.UNCOMPRESSED);
    Random random = new Random(1);
    int refused = 0;
    for (int at = 5; at < whole.length - 4; at++) {
      for (byte[] damage : new byte[][] {{-1, -1, -1, 0x7F}, {(byte) random.nextInt()}}) {
        byte[] damaged = whole.clone();
        System.arraycopy(damage, 0, damaged, at, damage.length);
        try {
          assertThat(text(damaged)).isNotEmpty();
        } catch (TrainyardException e) {
          assertThat(e).hasMessageStartingWith("a ");
          refused++;
        }
      }
    }
    assertThat(refused).isGreaterThan(whole.length / 2);
  }
}
