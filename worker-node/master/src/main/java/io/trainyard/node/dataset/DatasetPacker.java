package io.trainyard.node.dataset;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.StoredGroups;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.node.dataset.stored.ItemMetadata;
import io.trainyard.node.dataset.stored.NewDatasetItems;
import io.trainyard.store.blob.BlobRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Packs items into chunks and stores them, with a few chunks in memory whatever the size. The
 * result is not visible as a dataset until its manifest is published. Safe for use by any thread.
 */
public final class DatasetPacker {
  private final Function<byte[], BlobRecord> store;

  DatasetPacker(Function<byte[], BlobRecord> store) {
    this.store = store;
  }

  public record PackedDataset(DatasetManifest manifest, String json, List<BlobRecord> blobs) {
    public PackedDataset {
      blobs = List.copyOf(blobs);
    }

    public static PackedDataset of(DatasetManifest manifest, List<BlobRecord> blobs) {
      return new PackedDataset(
          manifest, new String(Json.bytes(manifest), StandardCharsets.UTF_8), blobs);
    }

    /** The manifest as it is stored. Its hash is the id of the dataset. */
    ByteBuffer manifestBytes() {
      return ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8));
    }

    PackedDataset by(@Nullable String person) {
      return PackedDataset.of(manifest.by(person), blobs);
    }

    long rawBytes() {
      return chunks().mapToLong(BlobRecord::rawBytes).sum();
    }

    long storedBytes() {
      return chunks().mapToLong(BlobRecord::storedBytes).sum();
    }

    /** The stored bytes of the blobs that the other dataset does not have. */
    public long bytesBeyond(DatasetManifest other) {
      Set<String> counted = new HashSet<>(other.blobs());
      return chunks()
          .filter(blob -> counted.add(blob.id()))
          .mapToLong(BlobRecord::storedBytes)
          .sum();
    }

    boolean underReplicated() {
      return blobs.stream().anyMatch(BlobRecord::underReplicated);
    }

    private Stream<BlobRecord> chunks() {
      Set<String> ids = new HashSet<>(ChunkGarbageCollector.chunkIds(manifest));
      return blobs.stream().filter(blob -> ids.contains(blob.id()));
    }
  }

  /**
   * Packs and stores the items. Returns when no write is in flight any more.
   *
   * @param stored receives the ids of the stored chunks, even after a failure
   */
  PackedDataset store(
      NewDatasetItems input, Collection<String> stored, StoreProgressListener progress)
      throws IOException {
    try (var writer = new ParallelChunkWriter(store, stored)) {
      IndexedItems items = input.training();
      ChunkCodec codec =
          ChunkCodec.of(items.itemShape(), items.format(), items.texts(), items.labelCodec());
      SplitPacker packer =
          new SplitPacker(codec, writer, packed -> progress.stored(packed, input.items()));
      for (Split split : Split.values()) {
        packer.add(input.sourceOf(split), input.indices(split));
      }
      StoredGroups groups = ItemMetadata.storeGroups(input, writer::add);
      StoredOrigins origins = ItemMetadata.storeOrigins(input, writer::add);
      List<BlobRecord> records = writer.awaitAll();
      return PackedDataset.of(manifest(input, packer.splits(records), groups, origins), records);
    }
  }

  /** Stores chunks of another cluster without packing them again. Otherwise like {@link #store}. */
  PackedDataset copyChunks(
      ImportableDataset dataset, Collection<String> stored, StoreProgressListener progress)
      throws IOException {
    List<String> chunks = dataset.manifest().blobs().stream().distinct().toList();
    try (var writer = new ParallelChunkWriter(store, stored)) {
      for (String chunk : chunks) {
        writer.add(dataset.chunks().apply(chunk));
        progress.stored(writer.count(), chunks.size());
      }
      return new PackedDataset(dataset.manifest(), dataset.json(), writer.awaitAll());
    }
  }

  /** Returns what {@link #store} would give, but without chunks and origins. Stores nothing. */
  static PackedDataset plan(NewDatasetItems input) {
    List<DatasetSplit> splits =
        Stream.of(Split.values())
            .map(split -> new DatasetSplit(input.indices(split).count(), List.of()))
            .toList();
    try {
      return PackedDataset.of(
          manifest(input, splits, ItemMetadata.storeGroups(input, blob -> {}), null), List.of());
    } catch (IOException e) {
      throw new TrainyardException(ErrorCode.INTERNAL, "The upload cannot be read.", e);
    }
  }

  private static DatasetManifest manifest(
      NewDatasetItems input,
      List<DatasetSplit> splits,
      @Nullable StoredGroups groups,
      @Nullable StoredOrigins origins) {
    List<Feature> features = input.features();
    NumberFormat format = input.training().format();
    return new DatasetManifest(
        input.kind(),
        input.training().itemShape().dimensions(),
        input.training().classes(),
        input.labels(),
        input.synthetic(),
        format == NumberFormat.BYTE ? null : format,
        features.isEmpty() ? null : features,
        splits.get(0),
        splits.get(1),
        splits.get(2),
        input.preparation(),
        groups,
        origins,
        input.training().labelCodec() instanceof LabelCodec.Floats floats ? floats.values() : null,
        input.arrangement().splits().testDrawn() ? true : null,
        null,
        null);
  }
}
