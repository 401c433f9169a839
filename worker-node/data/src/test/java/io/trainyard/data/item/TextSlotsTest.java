package io.trainyard.data.item;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.TextColumn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TextSlotsTest {
  /** Characters of one to four bytes, at both ends of each range. */
  private static final int[] CHARACTERS = {
    'a', ' ', '\n', 0x7F, 0x80, 0x7FF, 0x800, 0x4E2D, 0xFFFF, 0x10000, 0x1F600
  };

  private static String text(Random random) {
    int[] characters =
        random.ints(random.nextInt(30), 0, CHARACTERS.length).map(i -> CHARACTERS[i]).toArray();
    return new String(characters, 0, characters.length);
  }

  @Test
  void cutsToTheLongestStartOfWholeCharactersThatFits() {
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      String text = text(random);
      int room = random.nextInt(60);

      String cut = TextSlots.cut(text, room);

      assertThat(text).startsWith(cut);
      assertThat(new String(cut.getBytes(UTF_8), UTF_8)).isEqualTo(cut);
      assertThat(cut.getBytes(UTF_8).length).isLessThanOrEqualTo(room);
      if (!cut.equals(text)) {
        String longer = text.substring(0, text.offsetByCodePoints(cut.length(), 1));
        assertThat(longer.getBytes(UTF_8).length).isGreaterThan(room);
      }
    }
  }

  @Test
  void chunksReturnTheLabelsNumbersAndCutTextsOfTheirItems() throws IOException {
    Random random = new Random(2);
    for (int round = 0; round < 100; round++) {
      TextSlots slots = new TextSlots(random.ints(1 + random.nextInt(3), 1, 60).boxed().toList());
      List<List<String>> rows =
          IntStream.range(0, 1 + random.nextInt(20))
              .mapToObj(row -> slots.widths().stream().map(width -> text(random)).toList())
              .toList();

      List<Chunk> chunks = pack(new Rows(slots, rows));

      int row = 0;
      for (Chunk chunk : chunks) {
        for (int i = 0; i < chunk.items(); i++, row++) {
          assertThat(chunk.label(i)).isEqualTo(row % 3);
          assertThat(chunk.content(i).numbers()).containsExactly(row, -1);
          assertThat(chunk.content(i).texts()).isEqualTo(cut(rows.get(row), slots));
        }
      }
      assertThat(row).isEqualTo(rows.size());
    }
  }

  @Test
  void refusesSlotsThatNoImportMakes() {
    for (int width : new int[] {-1, 0, TextColumn.MAX_BYTES + 1}) {
      assertThatThrownBy(() -> new TextSlots(List.of(width)))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  private static List<String> cut(List<String> texts, TextSlots slots) {
    return IntStream.range(0, texts.size())
        .mapToObj(i -> TextSlots.cut(texts.get(i), slots.widths().get(i)))
        .toList();
  }

  private static List<Chunk> pack(Rows rows) throws IOException {
    ChunkCodec codec =
        new ChunkCodec(
            rows.itemShape(), rows.format(), rows.texts(), new LabelCodec.ClassIndex(3), 500);
    List<Chunk> chunks = new ArrayList<>();
    codec.pack(
        rows,
        LongStream.range(0, rows.items()).iterator(),
        (raw, items) -> chunks.add(codec.unpack(raw)));
    return chunks;
  }

  private record Rows(TextSlots texts, List<List<String>> rows) implements IndexedItems {
    @Override
    public long items() {
      return rows.size();
    }

    @Override
    public ItemShape itemShape() {
      return ItemShape.of(2);
    }

    @Override
    public NumberFormat format() {
      return NumberFormat.FLOAT;
    }

    @Override
    public int classes() {
      return 3;
    }

    @Override
    public void read(long index, ByteBuffer into) {
      texts.write(rows.get((int) index), into.putFloat((float) index).putFloat(-1));
    }

    @Override
    public int label(long index) {
      return (int) (index % 3);
    }
  }
}
