package io.trainyard.node.dataset.version;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.node.dataset.stored.VersionErrors;
import io.trainyard.node.dataset.version.AddedItems.Added;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The items of a new version by their position. Each has a source: its position in the parent, or
 * the parent's size plus its number among the added ones. Used by one thread.
 */
final class VersionLayout implements IndexedItems {
  private final VersionPlan plan;
  private final AddedItems added;
  private final DatasetManifest before;
  private final LabelTexts texts;
  private final LabelType type;
  private final Map<Split, int[]> splits = new EnumMap<>(Split.class);
  private final int[] sources;
  private final LabelCodec codec;
  private final Map<String, Long> classItems = new LinkedHashMap<>();
  private final Map<String, Integer> indices = new HashMap<>();

  /** Throws INVALID_DATASET if the result has nothing to train on. */
  VersionLayout(VersionPlan plan, AddedItems added) {
    this.plan = plan;
    this.added = added;
    this.before = plan.parent().manifest();
    this.texts = plan.texts();
    this.type = LabelType.of(before);
    Stream.of(Split.values()).forEach(split -> splits.put(split, arrange(split)));
    this.sources = splits.values().stream().flatMapToInt(Arrays::stream).toArray();
    plan.classes().names().forEach(name -> classItems.put(name, 0L));
    for (int position = 0; position < sources.length; position++) {
      texts.classes(labelText(position)).forEach(name -> classItems.merge(name, 1L, Long::sum));
    }
    classItems.values().removeIf(items -> items == 0);
    classItems.keySet().forEach(name -> indices.put(name, indices.size()));
    this.codec = texts.codec(LabelCodec.of(before), this);
    if (classes() < LabelKind.of(before.preparation()).minClasses()) {
      throw VersionErrors.refused(
          "These changes leave too few classes to learn from. Keep at least two.");
    }
  }

  /**
   * The last item fills a hole, so most chunks stay as they are, and with them their embeddings.
   */
  private int[] arrange(Split split) {
    int count = plan.parent().count();
    IntStream further =
        IntStream.range(0, added.all().size())
            .filter(number -> splitOf(added.all().get(number)) == split)
            .map(number -> count + number);
    int[] order = IntStream.concat(plan.parent().positions(split), further).toArray();
    int size = order.length;
    for (int at = size - 1; at >= 0; at--) {
      if (!plan.keeps(order[at])) {
        order[at] = order[--size];
      }
    }
    if (size == 0 && order.length > 0) {
      throw VersionErrors.refused(
          "These changes leave no %s items. Keep some of them."
              .formatted(split.name().toLowerCase(Locale.ROOT)));
    }
    return Arrays.copyOf(order, size);
  }

  private Split splitOf(Added item) {
    return item.relative() < 0 ? Split.TRAINING : plan.parent().splitOf(item.relative());
  }

  int size(Split split) {
    return Objects.requireNonNull(splits.get(split)).length;
  }

  /** Maps each item by its position in the parent, or by its index among the added items. */
  IntStream map(IntUnaryOperator ofOld, IntUnaryOperator ofAdded) {
    int count = plan.parent().count();
    return Arrays.stream(sources)
        .map(source ->
            source < count ? ofOld.applyAsInt(source) : ofAdded.applyAsInt(source - count));
  }

  /** Returns the parent's preparation, with a scale that covers the labels. Adds its warnings. */
  @Nullable Preparation preparation(List<String> warnings) {
    Preparation old = before.preparation();
    return old == null ? null : texts.preparation(old, this, warnings);
  }

  /** Returns the number of items of each class, in the order of the classes. */
  Map<String, Long> classItems() {
    return classItems;
  }

  /** Returns the new index of each class of the parent, or -1 if the class is gone. */
  List<Integer> classMap() {
    return before.labels().stream()
        .map(name -> indices.getOrDefault(plan.classes().renamed(name), -1))
        .toList();
  }

  private Optional<Added> addedAt(long position) {
    int number = sources[(int) position] - plan.parent().count();
    return number < 0 ? Optional.empty() : Optional.of(added.all().get(number));
  }

  String labelText(long position) {
    return addedAt(position).map(Added::label).orElseGet(() -> plan.label(sources[(int) position]));
  }

  @Override
  public long items() {
    return sources.length;
  }

  @Override
  public ItemShape itemShape() {
    return new ItemShape(before.itemShape());
  }

  @Override
  public int classes() {
    return classItems.size();
  }

  @Override
  public void read(long position, ByteBuffer into) throws IOException {
    Optional<Added> item = addedAt(position);
    if (item.isPresent()) {
      added.read(item.get(), into);
    } else {
      into.put(plan.parent().content(sources[(int) position]));
    }
  }

  @Override
  public int label(long position) {
    return labelCodec().classOf(labelValues(position)[0]);
  }

  @Override
  public LabelCodec labelCodec() {
    return codec;
  }

  @Override
  public double[] labelValues(long position) {
    return Arrays.copyOf(unpaddedValues(position), codec.values());
  }

  /** A class of which only crowds are left has no index, so these crowds are dropped. */
  double[] unpaddedValues(long position) {
    return type.valuesOf(labelText(position), name -> indices.getOrDefault(name, -1), classes())
        .orElseThrow();
  }
}
