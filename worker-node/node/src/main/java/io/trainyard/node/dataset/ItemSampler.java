package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.ItemPicturePreparer;
import io.trainyard.data.series.RecordingSamples;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Picks sample items from all parts of a dataset, which may be sorted by class. */
public final class ItemSampler {
  private static final int MAX_SAMPLES = 30;
  private static final int MAX_VALUES = 50;

  private ItemSampler() {}

  static List<ItemSample> pick(
      IndexedItems items, List<String> labels, List<Feature> features, @Nullable NumberLabel number)
      throws IOException {
    InterleavedOrder order = new InterleavedOrder(items.items());
    List<ItemSample> samples = new ArrayList<>();
    for (long i = 0; i < Math.min(MAX_SAMPLES, items.items()); i++) {
      long index = order.indexAt(i);
      ByteBuffer item = ByteBuffer.allocate(items.itemBytes());
      items.read(index, item);
      String label = labelText(labels, number, items.labelValues(index)[0]);
      samples.add(toSample(items.itemShape(), items.format(), features, label, item.flip()));
    }
    return samples;
  }

  static List<ItemSample> pick(Chunk chunk, DatasetManifest manifest) throws IOException {
    List<ItemSample> samples = new ArrayList<>();
    // Stored chunks are interleaved already.
    List<Integer> chosen =
        manifest.preparation() instanceof SeriesPreparation
            ? RecordingSamples.choose(
                IntStream.range(0, chunk.items())
                    .mapToDouble(i -> chunk.labelValue(i, 0))
                    .toArray(),
                manifest.classes())
            : IntStream.range(0, Math.min(MAX_SAMPLES, chunk.items())).boxed().toList();
    for (int i : chosen) {
      samples.add(sample(chunk, i, manifest));
    }
    return samples;
  }

  /** The names for the values of samples. */
  public static List<String> columns(DatasetManifest manifest) {
    return manifest.preparation() instanceof SeriesPreparation series
        ? series.channelNames()
        : Optional.ofNullable(manifest.features()).orElse(List.of()).stream()
            .map(Feature::name)
            .toList();
  }

  /** One item of a stored chunk for display. */
  public static ItemSample sample(Chunk chunk, int index, DatasetManifest manifest)
      throws IOException {
    String label =
        labelText(
            manifest.labels(), NumberLabel.of(manifest.preparation()), chunk.labelValue(index, 0));
    if (manifest.preparation() instanceof SeriesPreparation series) {
      return RecordingSamples.of(label, series, chunk.content(index).numbers());
    }
    ItemSample sample =
        toSample(
            new ItemShape(manifest.itemShape()),
            manifest.numberFormat(),
            Optional.ofNullable(manifest.features()).orElse(List.of()),
            label,
            chunk.item(index));
    return manifest.preparation() instanceof TablePreparation table && !table.texts().isEmpty()
        ? withTexts(sample, table, chunk.texts(index))
        : sample;
  }

  private static String labelText(List<String> labels, @Nullable NumberLabel number, double label) {
    return number == null ? labels.get((int) label) : number.textOf(label);
  }

  /** Adds the texts, and shows their lengths as people count them. */
  private static ItemSample withTexts(
      ItemSample sample, TablePreparation table, List<String> texts) {
    List<String> values = new ArrayList<>(Objects.requireNonNull(sample.values()));
    Map<String, String> byColumn = new LinkedHashMap<>();
    for (int i = 0; i < texts.size(); i++) {
      String text = texts.get(i);
      byColumn.put(table.texts().get(i).name(), text);
      int lengthAt = table.itemSize() - texts.size() + i;
      if (lengthAt < values.size()) {
        values.set(lengthAt, Integer.toString(text.codePointCount(0, text.length())));
      }
    }
    return new ItemSample(sample.label(), null, values, byColumn);
  }

  private static ItemSample toSample(
      ItemShape shape, NumberFormat format, List<Feature> features, String label, ByteBuffer item)
      throws IOException {
    Optional<byte[]> png =
        format == NumberFormat.BYTE ? ItemPicturePreparer.encodePng(shape, item) : Optional.empty();
    return png.map(bytes -> ItemSample.picture(label, bytes))
        .orElseGet(() -> ItemSample.row(label, values(shape, format, features, item)));
  }

  private static List<String> values(
      ItemShape shape, NumberFormat format, List<Feature> features, ByteBuffer item) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < Math.min(MAX_VALUES, shape.size()); i++) {
      values.add(
          format == NumberFormat.BYTE
              ? String.valueOf(item.get(i) & 0xFF)
              : formatNumber(original(features.get(i), item.getFloat(i * Float.BYTES))));
    }
    return values;
  }

  /**
   * Returns the original value without the decimals that the stored float cannot hold, which would
   * turn 0 into a tiny number.
   */
  static double original(Feature feature, float stored) {
    double held = Math.ulp(stored) * feature.deviation();
    double unit = Math.pow(10, Math.ceil(Math.log10(held)));
    return Math.rint(feature.value(stored) / unit) * unit;
  }

  /** Rounds to five digits, which are enough for a sample. */
  private static String formatNumber(double value) {
    String text = String.format(Locale.ROOT, "%.5g", value);
    double rounded = Double.parseDouble(text);
    return rounded == Math.rint(rounded) && Math.abs(rounded) < 1e6
        ? String.valueOf((long) rounded)
        : String.valueOf(rounded);
  }
}
