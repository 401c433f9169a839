package io.trainyard.node.dataset;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.data.origin.ItemOrigin;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Shows a stored item as the user knows it: a large picture with its file, or a row's cells. */
final class KnownItem {
  private KnownItem() {}

  static ItemSample of(
      Chunk chunk,
      int index,
      DatasetManifest manifest,
      @Nullable ItemOrigin origin,
      int pictureSide)
      throws IOException {
    ItemSample plain = ItemSampler.sample(chunk, index, manifest, pictureSide);
    Map<String, String> cells = new LinkedHashMap<>();
    if (origin != null) {
      cells.putAll(originalCells(Objects.requireNonNull(manifest.origins()), origin));
    } else {
      cells.putAll(DataKinds.of(manifest).restoredCells(StoredItem.of(chunk, index, manifest)));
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
        plain.wav());
  }

  private static Map<String, String> originalCells(StoredOrigins stored, ItemOrigin origin) {
    Map<String, String> cells = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(stored.columns().size(), origin.cells().size()); i++) {
      cells.put(stored.columns().get(i), Words.safe(origin.cells().get(i)));
    }
    return cells;
  }
}
