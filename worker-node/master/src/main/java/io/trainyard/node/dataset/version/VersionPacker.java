package io.trainyard.node.dataset.version;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.FoldBasis;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.StoredGroups;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.contract.dataset.StoredVersion;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.origin.OriginFile;
import io.trainyard.engine.model.ModelKinds;
import io.trainyard.engine.targets.Target;
import io.trainyard.node.dataset.DatasetPacker.PackedDataset;
import io.trainyard.node.dataset.ParallelChunkWriter;
import io.trainyard.node.dataset.SplitPacker;
import io.trainyard.node.dataset.stored.ItemMetadata;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.dataset.stored.VersionItems;
import io.trainyard.node.dataset.version.AddedItems.Added;
import io.trainyard.store.blob.BlobRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the blobs of a new version. The same changes give the same blobs, and those that the
 * parent has, too, take no further space. Blocking.
 */
record VersionPacker(
    VersionPlan plan, AddedItems added, VersionLayout layout, ParallelChunkWriter writer) {
  PackedDataset pack(VersionInfo info, @Nullable Preparation preparation, Path scratch)
      throws IOException {
    DatasetManifest before = plan.parent().manifest();
    SplitPacker packer =
        new SplitPacker(
            ChunkCodec.of(
                layout.itemShape(),
                before.numberFormat(),
                TextSlots.of(before.preparation()),
                layout.labelCodec()),
            writer,
            packed -> {});
    long start = 0;
    for (Split split : Split.values()) {
      packer.add(layout, LongStream.range(start, start + layout.size(split)));
      start += layout.size(split);
    }
    int[] turns = turns();
    StoredGroups groups = groups(turns);
    StoredOrigins origins = origins(scratch);
    StoredVersion version = version(info, turns);
    List<BlobRecord> records = writer.awaitAll();
    List<DatasetSplit> splits = packer.splits(records);
    return PackedDataset.of(
        new DatasetManifest(
            before.kind(),
            before.itemShape(),
            layout.classes(),
            List.copyOf(layout.classItems().keySet()),
            before.synthetic(),
            before.numbers(),
            before.features(),
            splits.get(0),
            splits.get(1),
            splits.get(2),
            preparation,
            groups,
            origins,
            before.labelFloats() == null ? null : layout.labelCodec().values(),
            before.testDrawn(),
            version,
            null),
        records);
  }

  /** Numbers the groups of the added items label by label, so that each fold gets its share. */
  private int[] turns() {
    Map<String, Integer> turns = new HashMap<>();
    added.all().stream()
        .sorted(Comparator.comparing(Added::label, plan.texts().order()))
        .forEach(item -> turns.putIfAbsent(item.group(), turns.size()));
    return added.all().stream()
        .mapToInt(item -> Objects.requireNonNull(turns.get(item.group())))
        .toArray();
  }

  private @Nullable StoredGroups groups(int[] turns) {
    StoredItems parent = plan.parent();
    if (parent.manifest().groups() == null
        && added.related() == 0
        && Arrays.stream(turns).distinct().count() == turns.length) {
      return null;
    }
    ItemGroups old = parent.groups();
    // Positions count on through the splits.
    IntUnaryOperator ofOld = at -> old.groupOf(Split.TRAINING, at);
    IntUnaryOperator ofAdded =
        number -> {
          int relative = added.all().get(number).relative();
          return relative < 0 ? parent.count() + turns[number] : ofOld.applyAsInt(relative);
        };
    int[] groups = layout.map(ofOld, ofAdded).toArray();
    // Groups must be below the number of items, and keep their order, which can be that of time.
    int[] used = Arrays.stream(groups).sorted().distinct().toArray();
    long pooled =
        Arrays.stream(groups).limit(layout.items() - layout.size(Split.TEST)).distinct().count();
    return new StoredGroups(
        (int) pooled,
        old.byTime(),
        store(Arrays.stream(groups).map(group -> Arrays.binarySearch(used, group))));
  }

  private @Nullable StoredOrigins origins(Path scratch) throws IOException {
    DatasetManifest before = plan.parent().manifest();
    StoredOrigins old = before.origins();
    if (old == null) {
      return null;
    }
    int column = DataKinds.of(before).labelColumn().map(old.columns()::indexOf).orElse(-1);
    int[] numbers = new int[plan.parent().count()];
    int[] kept = {0};
    try (OriginFile file = new OriginFile(scratch)) {
      plan.parent()
          .forEachOrigin((at, origin) -> {
            if (plan.keeps(at)) {
              numbers[at] = kept[0]++;
              file.add(
                  withLabel(
                      origin,
                      plan.label(at).equals(plan.parent().label(at)) ? -1 : column,
                      plan.label(at)));
            }
          });
      for (Added item : added.all()) {
        file.add(withLabel(item.origin(), column, item.label()));
      }
      file.finish();
      return new StoredOrigins(
          old.columns(),
          ItemMetadata.storePages(file, writer::add),
          store(layout.map(at -> numbers[at], number -> kept[0] + number)),
          /* copyOf= */ null);
    }
  }

  /** Writes the new label into the row's cells, which would otherwise look uncorrected. */
  private ItemOrigin withLabel(ItemOrigin origin, int column, String label) {
    if (column < 0 || column >= origin.cells().size()) {
      return origin;
    }

    List<String> cells = new ArrayList<>(origin.cells());
    cells.set(column, plan.texts().cell(label));
    return new ItemOrigin(origin.file(), origin.line(), cells);
  }

  private StoredVersion version(VersionInfo info, int[] turns) {
    VersionItems history = plan.parent().history();
    StoredVersion old = plan.parent().manifest().version();
    int firstSlot = old == null ? 0 : old.nextSlot();
    return new StoredVersion(
        info,
        layout.classMap(),
        history.nextId() + turns.length,
        firstSlot + Arrays.stream(turns).max().orElse(-1) + 1,
        store(layout.map(history::idAt, number -> history.nextId() + number)),
        store(layout.map(at -> history.slotAt(at) + 1, number -> firstSlot + turns[number] + 1)),
        store(layout.map(at -> plan.isConfirmed(at) ? 1 : 0, number -> 0)),
        old == null ? basis() : old.basis(),
        added.groupsKnown() ? true : null);
  }

  private FoldBasis basis() {
    DatasetManifest first = plan.parent().manifest();

    Map<String, Integer> indices = new HashMap<>();
    first.labels().forEach(name -> indices.put(name, indices.size()));
    LabelType type = LabelType.of(first);
    IntFunction<double[]> labels =
        at ->
            type.valuesOf(
                    plan.parent().label(at), name -> indices.getOrDefault(name, -1), indices.size())
                .orElseThrow();
    Target target = ModelKinds.target(type, layout.itemShape(), 0, Sums.TYPICAL);
    int[] strata = plan.texts().strata(target, plan.parent().count(), labels);
    return new FoldBasis(
        (int) first.training().items(),
        (int) first.validation().items(),
        (int) first.test().items(),
        store(Arrays.stream(strata)),
        first.groups() == null ? List.of() : first.groups().blobs());
  }

  private List<String> store(IntStream numbers) {
    return ItemMetadata.store(numbers, writer::add);
  }
}
