package io.trainyard.node.dataset;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.Split;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.origin.OriginPage;
import io.trainyard.node.dataset.loading.CachedChunkSource;
import io.trainyard.node.dataset.loading.SplitChunks;
import io.trainyard.node.dataset.stored.IntPages;
import io.trainyard.node.dataset.stored.VersionItems;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Shows the items at given positions of a split as the user knows them. Reads each blob once, and
 * holds one of a kind in memory. Blocking.
 */
record ItemLookup(DatasetManifest manifest, Split split, Function<String, byte[]> blobs) {
  /** Returns the items in the order of the positions. Throws INVALID_REQUEST for a missing one. */
  List<ItemSample> at(List<Long> positions, int pictureSide) throws IOException {
    SplitChunks chunks = SplitChunks.of(manifest, split);
    positions.forEach(position -> check(position, chunks.split().items()));
    TreeSet<Long> ascending = new TreeSet<>(positions);
    Map<Long, ItemOrigin> origins = origins(ascending);
    Latest<Chunk> read =
        new Latest<>(number ->
            CachedChunkSource.codecOf(manifest)
                .unpack(blobs.apply(chunks.split().chunks().get(number))));
    Map<Long, ItemSample> samples = new HashMap<>();
    for (long position : ascending) {
      Chunk chunk = read.get((int) (position / chunks.itemsPerChunk()));
      int index = (int) (position % chunks.itemsPerChunk());
      samples.put(position, withOrigin(chunk, index, origins.get(position), pictureSide));
    }
    return positions.stream().map(samples::get).toList();
  }

  /** Adds the item's file, line and cells to its sample. */
  private ItemSample withOrigin(
      Chunk chunk, int index, @Nullable ItemOrigin origin, int pictureSide) throws IOException {
    ItemSample plain = ItemSampler.sample(chunk, index, manifest, pictureSide);
    Map<String, String> cells = new LinkedHashMap<>();
    if (origin == null) {
      cells.putAll(DataKinds.of(manifest).restoredCells(StoredItem.of(chunk, index, manifest)));
    } else {
      List<String> columns = Objects.requireNonNull(manifest.origins()).columns();
      for (int i = 0; i < Math.min(columns.size(), origin.cells().size()); i++) {
        cells.put(columns.get(i), Words.safe(origin.cells().get(i)));
      }
    }
    cells.putAll(Objects.requireNonNullElse(plain.texts(), Map.of()));
    return new ItemSample(
        plain.label(),
        plain.png(),
        plain.values(),
        plain.texts(),
        origin == null || origin.file().isEmpty() ? null : Words.safe(origin.file()),
        origin == null || origin.line() == 0 ? null : origin.line(),
        cells.isEmpty() ? null : cells,
        plain.recording(),
        plain.wav(),
        plain.boxes());
  }

  private static void check(long position, long items) {
    if (position < 0 || position >= items) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "item",
          "The split has %d items, counted from 0, so there is no item %d."
              .formatted(items, position));
    }
  }

  private Map<Long, ItemOrigin> origins(TreeSet<Long> positions) {
    StoredOrigins stored = manifest.origins();
    if (stored == null) {
      return Map.of();
    }
    Latest<int[]> order = new Latest<>(IntPages.of(stored.order(), manifest.items(), blobs)::page);
    Map<Integer, Long> byOrigin = new TreeMap<>();
    VersionItems items = new VersionItems(manifest, blobs);
    for (long position : positions) {
      int item = items.position(split, position);
      byOrigin.put(order.get(item / IntPages.PER_PAGE)[item % IntPages.PER_PAGE], position);
    }
    Latest<OriginPage> pages =
        new Latest<>(number -> new OriginPage(blobs.apply(stored.pages().get(number).blob())));
    Map<Long, ItemOrigin> origins = new HashMap<>();
    byOrigin.forEach((origin, position) -> origins.put(position, find(origin, stored, pages)));
    return origins;
  }

  private static ItemOrigin find(int origin, StoredOrigins stored, Latest<OriginPage> pages) {
    int page = 0;
    int index = origin;
    while (index >= stored.pages().get(page).items()) {
      index -= stored.pages().get(page++).items();
    }
    return pages.get(page).get(index);
  }

  private static final class Latest<T> {
    private final IntFunction<T> reader;
    private Map<Integer, T> held = Map.of();

    Latest(IntFunction<T> reader) {
      this.reader = reader;
    }

    T get(int number) {
      if (!held.containsKey(number)) {
        held = Map.of(number, reader.apply(number));
      }
      return Objects.requireNonNull(held.get(number));
    }
  }
}
