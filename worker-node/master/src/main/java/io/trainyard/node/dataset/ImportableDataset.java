package io.trainyard.node.dataset;

import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.CorruptChunkException;
import io.trainyard.data.kind.DataKind;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.node.dataset.loading.CachedChunkSource;
import io.trainyard.node.dataset.stored.DatasetDetails;
import io.trainyard.node.dataset.stored.DatasetName;
import io.trainyard.node.dataset.stored.ItemMetadata;
import io.trainyard.store.blob.Checksums;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;

/**
 * A dataset from another cluster that was checked and can be imported. Keeps its manifest and
 * chunks, and so its id. Used by one thread.
 *
 * @param name its name in the other cluster
 * @param json the manifest as it was stored. Another Java can write the same numbers with other
 *     digits, which would change the id
 * @param chunks reads a chunk by its id, and checks that the id is its hash
 */
public record ImportableDataset(
    String id,
    String name,
    DatasetDetails details,
    DatasetManifest manifest,
    String json,
    IOFunction<String, byte[]> chunks) {
  private static final int MAX_WARNINGS = 20;
  private static final int MAX_WARNING_LENGTH = 5000;

  /**
   * Reads a whole dataset, one chunk at a time, and stores nothing.
   *
   * @param view the description by the other cluster; only its texts for people are used
   * @throws TrainyardException INVALID_DATASET if the dataset is incomplete or does not match its
   *     description
   */
  public static ImportableDataset verify(
      DatasetView view, byte[] manifest, IOFunction<String, byte[]> chunks) throws IOException {
    return verify(
        view.id(),
        view.name(),
        new DatasetDetails(view.source(), view.warnings(), List.of(), null),
        manifest,
        chunks);
  }

  /** Verifies a dataset without a description. The items of each class are counted anew. */
  public static ImportableDataset verify(
      String expectedId,
      String name,
      DatasetDetails given,
      byte[] manifest,
      IOFunction<String, byte[]> chunks)
      throws IOException {
    try {
      DatasetManifest read = Json.readStrict(manifest, DatasetManifest.class);
      Complete.lacks(read)
          .ifPresent(field -> {
            throw invalid("it has no " + field, null);
          });
      String json = new String(manifest, StandardCharsets.UTF_8);
      String id = Checksums.sha256(ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)));
      require(id.equals(expectedId), "the hash of its manifest is not its id");
      checkManifest(read);
      long[] classItems = new long[read.classes()];
      for (DatasetSplit split : List.of(read.training(), read.validation(), read.test())) {
        require(count(split, read, chunks, classItems) == split.items(), "items are missing");
      }
      require(read.training().items() > 0, "it has no training items");
      checkNotes(read, chunks);
      DatasetDetails details =
          new DatasetDetails(
              Words.printable(given.source()),
              given.warnings().stream()
                  .limit(MAX_WARNINGS)
                  .map(ImportableDataset::warning)
                  .toList(),
              Arrays.stream(classItems).boxed().toList(),
              null);
      return new ImportableDataset(id, DatasetName.validate(name), details, read, json, chunks);
    } catch (com.fasterxml.jackson.core.JacksonException e) {
      throw invalid("its manifest cannot be read", e);
    } catch (CorruptChunkException | IllegalArgumentException | ArithmeticException e) {
      throw invalid(Objects.toString(e.getMessage()), e);
    }
  }

  public int versionNumber() {
    return manifest.version() == null ? 1 : manifest.version().info().number();
  }

  private static String warning(String text) {
    return text.length() <= MAX_WARNING_LENGTH ? Words.safe(text) : Words.printable(text);
  }

  private static void checkNotes(DatasetManifest manifest, IOFunction<String, byte[]> blobs)
      throws IOException {
    try {
      ItemMetadata.verify(manifest, id -> Uncheck.apply(blobs, id));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void checkManifest(DatasetManifest manifest) {
    DataKind kind = DataKinds.of(manifest);
    require(manifest.kind().equals(kind.kind().key()), "its kind is unknown");
    require(
        manifest.classes() >= 1 && manifest.classes() <= NetworkLayout.MAX_CLASSES,
        "its number of classes is not supported");
    require(
        manifest.labels().size() == manifest.classes(), "it does not have a label for each class");
    require(
        manifest.labels().stream().flatMapToInt(String::codePoints).allMatch(Words::isPrintable),
        "a label has characters that cannot be printed");
    require(LabelType.of(manifest).fits(manifest), "its labels do not fit what it predicts");
    var features = manifest.features();
    require(
        features == null || features.size() == manifest.itemSize(),
        "it does not have a name for each column");
    kind.importFault(manifest).ifPresent(ImportableDataset::refuse);
  }

  /**
   * Counts the items of each class in a split. Reads each chunk once, however often the split lists
   * it: a small file may list one a million times.
   */
  private static long count(
      DatasetSplit split,
      DatasetManifest manifest,
      IOFunction<String, byte[]> chunks,
      long[] classItems)
      throws IOException {
    ChunkCodec codec = CachedChunkSource.codecOf(manifest);
    LabelType label = LabelType.of(manifest);
    long items = 0;
    Map<String, Integer> occurrences = new LinkedHashMap<>();
    split.chunks().forEach(id -> occurrences.merge(id, 1, Integer::sum));
    for (Map.Entry<String, Integer> entry : occurrences.entrySet()) {
      String id = entry.getKey();
      int times = entry.getValue();
      Chunk chunk = codec.unpack(chunks.apply(id));
      boolean last = times == 1 && id.equals(split.chunks().getLast());
      // The position of an item follows from its number, so only the last chunk may have fewer
      // items.
      require(last || chunk.items() == codec.itemsPerChunk(), "a chunk is not full");
      for (int i = 0; i < chunk.items(); i++) {
        double[] values = chunk.labelOf(i);
        label.fault(values).ifPresent(ImportableDataset::refuse);
        label.classesOf(values).forEach(at -> classItems[at] += times);
        if (manifest.numberFormat() == NumberFormat.FLOAT) {
          checkFinite(chunk.item(i).asFloatBuffer());
        }
      }
      items += (long) times * chunk.items();
    }
    return items;
  }

  private static void checkFinite(FloatBuffer numbers) {
    while (numbers.hasRemaining()) {
      require(Float.isFinite(numbers.get()), "a number is NaN or infinite");
    }
  }

  private static void require(boolean holds, String fault) {
    if (!holds) {
      throw invalid(fault, null);
    }
  }

  private static void refuse(String fault) {
    throw invalid(fault, null);
  }

  private static TrainyardException invalid(String fault, @Nullable Throwable cause) {
    return new TrainyardException(
        ErrorCode.INVALID_DATASET, "The dataset cannot be imported: " + fault + ".", cause);
  }
}
