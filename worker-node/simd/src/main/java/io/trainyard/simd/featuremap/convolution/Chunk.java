package io.trainyard.simd.featuremap.convolution;

import io.trainyard.simd.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The tiles of one matrix product: several whole items, or some strips of a single item.
 *
 * @param endsItem whether it has the last strip of its items
 */
record Chunk(
    int firstItem, int items, int firstStrip, int strips, int tilesPerStrip, boolean endsItem) {
  /** Cuts a range of items into chunks, in order. */
  static List<Chunk> of(Lowering lowering, int from, int to) {
    int all = lowering.stripsPerItem();
    int fitting = Lowering.MAX_TILES / lowering.tilesPerStrip();
    int items = itemsPerChunk(lowering);
    List<Chunk> chunks = new ArrayList<>();
    for (int item = from; item < to; item += items) {
      for (int strip = 0; strip < all; strip += fitting) {
        chunks.add(
            new Chunk(
                item,
                Math.min(items, to - item),
                strip,
                Math.min(fitting, all - strip),
                lowering.tilesPerStrip(),
                strip + fitting >= all));
      }
    }
    return chunks;
  }

  static int itemsPerChunk(Lowering lowering) {
    return Math.max(1, Lowering.MAX_TILES / (lowering.tilesPerStrip() * lowering.stripsPerItem()));
  }

  boolean startsItem() {
    return firstStrip == 0;
  }

  int rows() {
    return items * strips * tilesPerStrip;
  }

  Lowering.Strips stripsOf(int item) {
    return new Lowering.Strips(firstStrip, strips, (item - firstItem) * strips * tilesPerStrip);
  }

  /** A single item stays on the calling thread, whose memory has it from the chunk before. */
  void forEachItem(Splitter splitter, BlockedMatrices matrices, IntConsumer work) {
    long cost =
        4L * strips * tilesPerStrip * matrices.layout().points() * matrices.layout().columns();
    splitter.forEachRow(items, cost, i -> work.accept(firstItem + i));
  }
}
