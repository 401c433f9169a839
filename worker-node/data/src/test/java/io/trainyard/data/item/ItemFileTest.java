package io.trainyard.data.item;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.NumberFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ItemFileTest {
  private static final ChunkCodec CODEC =
      ChunkCodec.of(
          ItemShape.of(1), NumberFormat.FLOAT, TextSlots.NONE, new LabelCodec.ClassIndex(3));
  @TempDir Path folder;

  @Test
  void positionsCountThroughTheSplits() throws IOException {
    try (ItemFile file = file()) {
      Batch batch = new Batch(4, new int[1]);
      file.view(Split.TEST, 2, 4, position -> new float[] {position}).inOrder().next(batch);

      assertThat(file.items(Split.VALIDATION)).isZero();
      assertThat(file.content(51).numbers()).containsExactly(1);
      assertThat(batch.features()).containsExactly(50, 51, 0, 0);
      assertThat(batch.classOf(1)).isEqualTo(1);
    }
  }

  @Test
  void eachEpochHasOtherBatchesInWhichTheItemsKeepTheirPlaces() throws IOException {
    try (ItemFile file = file()) {
      SplitData items = file.view(Split.TRAINING, 50, 8, position -> new float[] {position});
      List<Integer> first = order(items, 1);
      List<Integer> second = order(items, 2);

      assertThat(first).hasSize(50).doesNotHaveDuplicates().isEqualTo(order(items, 1));
      assertThat(second)
          .isNotEqualTo(first)
          .containsExactlyInAnyOrderElementsOf(first)
          .allMatch(item -> first.indexOf(item) % 8 == second.indexOf(item) % 8);
    }
  }

  private static List<Integer> order(SplitData items, int epoch) throws IOException {
    Batch batch = new Batch(64, new int[1]);
    items.shuffled(7, epoch).next(batch);
    return IntStream.range(0, batch.items()).mapToObj(at -> (int) batch.features()[at]).toList();
  }

  private ItemFile file() throws IOException {
    ItemFile file = new ItemFile(new TemporaryFolder(folder, 0).create(0));
    file.add(Split.TRAINING, new SingleItems(50), () -> {});
    file.add(Split.VALIDATION, new SingleItems(0), () -> {});
    file.add(Split.TEST, new SingleItems(5), () -> {});
    return file;
  }

  private record SingleItems(int chunks) implements ChunkSource {
    @Override
    public Chunk load(int index) {
      return CODEC.unpack(
          ByteBuffer.allocate(6).putChar((char) (index % 3)).putFloat(index).array());
    }
  }
}
