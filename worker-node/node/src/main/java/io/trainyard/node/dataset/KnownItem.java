package io.trainyard.node.dataset;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.ItemPicturePreparer;
import io.trainyard.data.table.cell.ValueText;
import java.io.IOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Shows a stored item as the user knows it: a large picture with its file, or a row's cells. */
final class KnownItem {
  private static final int FLOAT_DIGITS = 6;
  private static final long DAY_SECONDS = 24 * 60 * 60;

  private KnownItem() {}

  static ItemSample of(
      Chunk chunk,
      int index,
      DatasetManifest manifest,
      @Nullable ItemOrigin origin,
      int pictureSide)
      throws IOException {
    ItemSample plain = ItemSampler.sample(chunk, index, manifest);
    Map<String, String> cells = new LinkedHashMap<>();
    if (origin != null) {
      cells.putAll(originalCells(Objects.requireNonNull(manifest.origins()), origin));
    } else if (plain.values() != null) {
      cells.putAll(restoredCells(manifest, chunk.content(index).numbers()));
    }
    cells.putAll(Objects.requireNonNullElse(plain.texts(), Map.of()));
    return new ItemSample(
        plain.label(),
        plain.png() == null ? null : picture(chunk, index, manifest, pictureSide),
        plain.values(),
        plain.texts(),
        origin == null || origin.file().isEmpty() ? null : Words.safe(origin.file()),
        origin == null || origin.line() == 0 ? null : origin.line(),
        cells.isEmpty() ? null : cells,
        plain.recording());
  }

  private static String picture(Chunk chunk, int index, DatasetManifest manifest, int side)
      throws IOException {
    ItemShape shape = new ItemShape(manifest.itemShape());
    return Base64.getEncoder()
        .encodeToString(
            ItemPicturePreparer.encodePng(shape, chunk.item(index), side).orElseThrow());
  }

  private static Map<String, String> originalCells(StoredOrigins stored, ItemOrigin origin) {
    Map<String, String> cells = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(stored.columns().size(), origin.cells().size()); i++) {
      cells.put(stored.columns().get(i), Words.safe(origin.cells().get(i)));
    }
    return cells;
  }

  private static Map<String, String> restoredCells(DatasetManifest manifest, float[] numbers) {
    Map<String, String> cells = new LinkedHashMap<>();
    if (manifest.preparation() instanceof TablePreparation table) {
      int at = 0;
      for (InputColumn input : table.inputs().stream().limit(ItemOrigin.MAX_CELLS).toList()) {
        cells.put(input.name(), cell(input, numbers, at));
        at += input.size();
      }
    } else if (manifest.features() != null) {
      var features = manifest.features();
      for (int i = 0; i < Math.min(ItemOrigin.MAX_CELLS, features.size()); i++) {
        double value = ItemSampler.original(features.get(i), numbers[i]);
        cells.put(features.get(i).name(), Words.number(value, FLOAT_DIGITS));
      }
    }
    return cells;
  }

  /** A word that had no number of its own is lost, and shown as an empty cell. */
  private static String cell(InputColumn input, float[] numbers, int at) {
    if (input instanceof InputColumn.NumberInput number) {
      return text(ItemSampler.original(number.features().get(0), numbers[at]), number.syntax());
    }
    List<String> values = ((InputColumn.CategoryInput) input).values();
    return IntStream.range(0, values.size())
        .filter(value -> numbers[at + value] > 0)
        .mapToObj(values::get)
        .findFirst()
        .orElse("");
  }

  private static String text(double value, NumericColumnFormat syntax) {
    return switch (syntax) {
      case DECIMAL_POINT, DECIMAL_COMMA -> Words.number(value, FLOAT_DIGITS);
      case YES_NO -> value >= 0.5 ? "yes" : "no";
      case TIME -> ValueText.of(Math.rint(value), syntax);
      // A float does not hold the seconds of a date, so midnight may come back as 23:59.
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST ->
          ValueText.of(Math.floor(value / DAY_SECONDS + 0.01) * DAY_SECONDS, syntax);
    };
  }
}
