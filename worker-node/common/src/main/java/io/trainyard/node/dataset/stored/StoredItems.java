package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.origin.OriginPage;
import io.trainyard.node.dataset.loading.CachedChunkSource;
import io.trainyard.node.dataset.loading.SplitChunks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the items of a stored dataset by their position in its three splits. Keeps the labels that
 * it has read, and the last few chunks. Blocking. Used by one thread.
 */
public final class StoredItems {
  private static final int HELD_CHUNKS = 3;

  private final DatasetManifest manifest;
  private final Function<String, byte[]> blobs;
  private final VersionItems history;
  private final Map<Split, DatasetSplit> splits = new EnumMap<>(Split.class);
  private final ChunkCodec codec;
  private final int labelBytes;
  private final @Nullable Label[] labels;
  private final Map<String, Chunk> held = new LinkedHashMap<>(HELD_CHUNKS, 1, true);

  public StoredItems(DatasetManifest manifest, Function<String, byte[]> blobs) {
    this.manifest = manifest;
    this.blobs = blobs;
    this.history = new VersionItems(manifest, blobs);
    Stream.of(Split.values())
        .forEach(split -> splits.put(split, SplitChunks.of(manifest, split).split()));
    this.codec = CachedChunkSource.codecOf(manifest);
    this.labelBytes = LabelCodec.of(manifest).bytes();
    this.labels = new Label[Math.toIntExact(manifest.items())];
  }

  private record Label(String text, Set<Integer> classes) {}

  @FunctionalInterface
  public interface OriginReceiver {
    void add(int position, ItemOrigin origin) throws IOException;
  }

  public DatasetManifest manifest() {
    return manifest;
  }

  public VersionItems history() {
    return history;
  }

  public int count() {
    return labels.length;
  }

  public IntStream positions(Split split) {
    return IntStream.range(
        history.position(split, 0),
        history.position(split, SplitChunks.of(manifest, split).split().items()));
  }

  /** Returns a text such as training:17. */
  public String place(int position) {
    Split split = splitOf(position);
    return split.name().toLowerCase(Locale.ROOT) + ":" + (position - history.position(split, 0));
  }

  /** Returns the {@link LabelType#exactText} of the label. */
  public String label(int position) {
    return labelAt(position).text();
  }

  public boolean countsFor(int position, int classIndex) {
    return labelAt(position).classes().contains(classIndex);
  }

  private Label labelAt(int position) {
    if (labels[position] == null) {
      Chunk chunk = chunk(position);
      int first = position - indexInChunk(position);
      LabelType type = LabelType.of(manifest);
      Map<String, Label> shared = new HashMap<>();
      for (int item = 0; item < chunk.items(); item++) {
        double[] values = chunk.labelOf(item);
        labels[first + item] =
            shared.computeIfAbsent(
                type.exactText(values),
                text -> new Label(text, Set.copyOf(type.classesOf(values).boxed().toList())));
      }
    }
    return Objects.requireNonNull(labels[position]);
  }

  /** Returns the bytes of an item's numbers and texts. */
  public ByteBuffer content(int position) {
    int bytes = codec.fullChunkBytes() / codec.itemsPerChunk();
    return ByteBuffer.wrap(
        chunk(position).raw(), indexInChunk(position) * bytes + labelBytes, bytes - labelBytes);
  }

  public List<String> texts(int position) {
    return chunk(position).texts(indexInChunk(position));
  }

  public ItemGroups groups() {
    return ItemMetadata.groups(manifest, blobs);
  }

  /** Passes on the origins, if there are any, in the order in which they are stored. */
  public void forEachOrigin(OriginReceiver receiver) throws IOException {
    StoredOrigins stored = manifest.origins();
    if (stored == null) {
      return;
    }
    int[] order = IntPages.of(stored.order(), count(), blobs).all();
    int[] positions = new int[order.length];
    IntStream.range(0, order.length).forEach(position -> positions[order[position]] = position);
    int number = 0;
    for (StoredOrigins.Page storedPage : stored.pages()) {
      OriginPage page = new OriginPage(blobs.apply(storedPage.blob()));
      for (int index = 0; index < page.items(); index++) {
        receiver.add(positions[number++], page.get(index));
      }
    }
  }

  public Split splitOf(int position) {
    if (position < history.position(Split.VALIDATION, 0)) {
      return Split.TRAINING;
    }
    return position < history.position(Split.TEST, 0) ? Split.VALIDATION : Split.TEST;
  }

  private int indexInChunk(int position) {
    return (position - history.position(splitOf(position), 0)) % codec.itemsPerChunk();
  }

  private Chunk chunk(int position) {
    Split split = splitOf(position);
    List<String> ids = Objects.requireNonNull(splits.get(split)).chunks();
    Chunk chunk =
        held.computeIfAbsent(
            ids.get((position - history.position(split, 0)) / codec.itemsPerChunk()),
            id -> codec.unpack(blobs.apply(id)));
    if (held.size() > HELD_CHUNKS) {
      held.remove(held.keySet().iterator().next());
    }
    return chunk;
  }

  /** Returns whether a test item is in the group of an item that models learn from. */
  public boolean testsLearnedGroups() {
    ItemGroups groups = groups();
    IntUnaryOperator groupAt = position -> groups.groupOf(Split.TRAINING, position);
    BitSet learned = new BitSet();
    IntStream.concat(positions(Split.TRAINING), positions(Split.VALIDATION))
        .map(groupAt)
        .forEach(learned::set);
    return positions(Split.TEST).map(groupAt).anyMatch(learned::get);
  }
}
