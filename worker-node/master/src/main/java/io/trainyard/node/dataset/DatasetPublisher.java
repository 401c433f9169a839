package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.train.folds.HeldOutSample;
import io.trainyard.node.dataset.DatasetPacker.PackedDataset;
import io.trainyard.node.dataset.stored.DatasetDetails;
import io.trainyard.node.dataset.stored.VersionChains;
import io.trainyard.node.dataset.stored.VersionErrors;
import io.trainyard.node.dataset.upload.UploadDigest;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Publishes stored chunks as a dataset: writes the manifest and then the row in the table.
 * Publishes one at a time, so that each name belongs to one dataset. Blocking. Safe for use by any
 * thread.
 */
public final class DatasetPublisher {
  private final BlobStore blobs;
  private final DatasetTable table;
  private final Consumer<DatasetView> storageLimit;
  private final Clock clock;

  /**
   * @param storageLimit throws if its owner has no room for a new dataset
   */
  DatasetPublisher(
      BlobStore blobs, DatasetTable table, Consumer<DatasetView> storageLimit, Clock clock) {
    this.storageLimit = storageLimit;
    this.blobs = blobs;
    this.table = table;
    this.clock = clock;
  }

  record PublishedDataset(DatasetView view, boolean alreadyPresent) {}

  /**
   * @param sourceDigest identifies the source if it is uploaded again
   * @throws TrainyardException NAME_TAKEN if another dataset has the name
   */
  synchronized PublishedDataset publish(
      String name, DatasetDetails details, PackedDataset packed, String sourceDigest) {
    String id = idOf(packed);
    List<DatasetRow> all = table.all();
    Optional<DatasetRow> known = find(all, id);
    if (known.isPresent()
        || !VersionChains.of(all)
            .joinedBy(id, packed.manifest().version())
            .equals(Optional.of(name))) {
      checkName(all, id, name, sourceDigest);
    }
    BlobRecord manifest = putManifest(name, packed);
    if (known.isPresent()) {
      return new PublishedDataset(extend(known.get(), name, sourceDigest), true);
    }
    return new PublishedDataset(putNew(manifest, name, details, packed, sourceDigest), false);
  }

  /**
   * Publishes the version after a parent, or finds it if the same changes were published before.
   *
   * @throws TrainyardException VERSION_CONFLICT if the parent has another successor
   */
  public synchronized DatasetView publishVersion(
      DatasetView parent, DatasetDetails details, PackedDataset changed) {
    PackedDataset packed = changed.by(parent.submittedBy());
    VersionChains chains = VersionChains.of(table.allWithQuorum());
    String id = idOf(packed);
    Optional<DatasetView> known = chains.find(id);
    if (known.isPresent()) {
      return known.get();
    }
    // It may have lost its first name meanwhile.
    String name = chains.find(parent.id()).orElse(parent).name();
    for (DatasetView other : chains.named(name)) {
      if (other.versionNumber() > parent.versionNumber()) {
        throw VersionErrors.outdated(parent, other);
      }
    }
    chains.checkUnambiguous(name, parent.versionNumber() + 1);
    return putNew(putManifest(name, packed), name, details, packed, id);
  }

  private static String idOf(PackedDataset packed) {
    return Checksums.sha256(packed.manifestBytes());
  }

  private BlobRecord putManifest(String name, PackedDataset packed) {
    return blobs.put(BlobKind.MANIFEST, packed.manifestBytes(), Map.of("name", name));
  }

  private DatasetView putNew(
      BlobRecord manifest,
      String name,
      DatasetDetails details,
      PackedDataset packed,
      String sourceDigest) {
    String id = manifest.id();
    boolean full = !manifest.underReplicated() && !packed.underReplicated();
    DatasetView view = view(id, name, details, packed, full);
    storageLimit.accept(view);
    if (!table.put(new DatasetRow(view, Set.of(sourceDigest))) && full) {
      view = view(id, name, details, packed, false);
      table.put(new DatasetRow(view, Set.of(sourceDigest)));
    }
    return view;
  }

  /**
   * Gives a dataset a further name. Empty if it was removed meanwhile.
   *
   * @throws TrainyardException NAME_TAKEN if another dataset has the name
   */
  synchronized Optional<DatasetView> addName(String id, String name, String sourceDigest) {
    List<DatasetRow> all = table.all();
    checkName(all, id, name, sourceDigest);
    return find(all, id).map(row -> extend(row, name, sourceDigest));
  }

  /**
   * Removes a name, unless it is removed already. Returns false, and keeps the name, if the dataset
   * has no other one.
   */
  synchronized boolean removeName(String id, String name) {
    Optional<DatasetRow> row = find(table.all(), id).filter(found -> found.view().hasName(name));
    if (row.isPresent() && row.get().view().otherNames().isEmpty()) {
      return false;
    }
    row.ifPresent(found -> put(found.view().withoutName(name), found.sources()));
    return true;
  }

  private static Optional<DatasetRow> find(List<DatasetRow> all, String id) {
    return all.stream().filter(row -> row.view().id().equals(id)).findFirst();
  }

  private DatasetView extend(DatasetRow row, String name, String sourceDigest) {
    DatasetView view = row.view();
    if (view.hasName(name)) {
      table.addSource(view.id(), sourceDigest);
      return view;
    }
    Set<String> sources = new HashSet<>(row.sources());
    sources.add(sourceDigest);
    return put(view.withName(name), sources);
  }

  /** If too few nodes acknowledge the row, the table marks it for repair. */
  private DatasetView put(DatasetView view, Set<String> sources) {
    var _ = table.put(new DatasetRow(view, sources));
    return view;
  }

  /** Throws NAME_TAKEN if another dataset has the name. */
  static void checkName(List<DatasetRow> all, String id, String name, String sourceDigest) {
    if (find(all, id).filter(row -> row.view().hasName(name)).isPresent()) {
      // Its other versions have the name, too.
      return;
    }
    VersionChains.of(all).checkUnambiguous(name, 1);
    all.stream()
        .filter(row -> row.view().hasName(name) && !row.view().id().equals(id))
        .findFirst()
        .ifPresent(owner -> {
          String content =
              owner.sources().stream()
                      .anyMatch(source -> UploadDigest.isOtherReading(source, sourceDigest))
                  ? "an older version of Trainyard made from the same files in another way"
                  : "holds other data";
          throw new TrainyardException(
                  ErrorCode.NAME_TAKEN,
                  "The name %s belongs to dataset %.12s, which %s. "
                          .formatted(name, owner.view().id(), content)
                      + "Choose another, or remove that one.")
              .withReason(ReasonCode.NAME_TAKEN, name);
        });
  }

  DatasetView view(
      String id, String name, DatasetDetails details, PackedDataset packed, boolean full) {
    DatasetManifest manifest = packed.manifest();
    return new DatasetView(
        id,
        name,
        details.source(),
        manifest.synthetic(),
        clock.instant(),
        manifest.itemShape(),
        manifest.classes(),
        manifest.labels(),
        manifest.training().items(),
        manifest.validation().items(),
        manifest.test().items(),
        manifest.chunks(),
        packed.rawBytes(),
        packed.storedBytes(),
        full ? blobs.replicas() : 1,
        details.warnings(),
        manifest.kind(),
        details.classItems(),
        List.of(),
        Stream.ofNullable(manifest.preparation())
            .flatMap(preparation -> preparation.texts().stream())
            .map(TextColumn::name)
            .toList(),
        NumberLabel.of(manifest.preparation()),
        manifest.preparation() == null ? null : manifest.preparation().learnedColumnCount(),
        foldsLearnAll(
            manifest.preparation(),
            Boolean.TRUE.equals(manifest.testDrawn()),
            manifest.items(),
            manifest.classes()),
        TagLabel.of(manifest.preparation()),
        manifest.version() == null ? null : manifest.version().info().adding(details.addedBytes()),
        /* allowedChanges= */ null,
        manifest.submittedBy(),
        BoxLabel.of(manifest.preparation()));
  }

  /** Returns null instead of false, as the REST API does. A detector has no folds. */
  public static @Nullable Boolean foldsLearnAll(
      @Nullable Preparation preparation, boolean testDrawn, long items, int classes) {
    return (testDrawn
            && !LabelKind.of(preparation).hasBoxes()
            && HeldOutSample.keepsAll(items, Math.max(1, classes)))
        ? true
        : null;
  }
}
