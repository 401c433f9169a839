package io.trainyard.node.dataset.stored;

import io.trainyard.contract.codec.Complete;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.AllowedChanges;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobReferences;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.table.DatasetTable.DatasetRow;
import io.trainyard.store.table.DatasetTable.Listing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds datasets and their manifests. A manifest is a blob whose hash is the id of the dataset, so
 * each read checks it. Blocking. Safe for use by any thread.
 */
public record DatasetCatalog(DatasetTable table, BlobStore blobs) implements BlobReferences {
  private static final Logger log = LoggerFactory.getLogger(DatasetCatalog.class);
  private static final int MIN_PREFIX_LENGTH = 4;

  /** The source of an imported copy is this text and the id of its original. */
  public static final String COPY_OF = "copy of ";

  /**
   * Scripts' files have the same blob kind and can be huge; a restored record does not mark them.
   */
  private static final int MAX_MANIFEST_BYTES = 32 << 20;

  /** Returns all datasets, the newest first. */
  public List<DatasetView> list() {
    return table.all().stream()
        .map(DatasetRow::view)
        .sorted(Comparator.comparing(DatasetView::storedAt).reversed())
        .toList();
  }

  /**
   * Finds a dataset by its id, one of its names, a name with the number of a version, or a unique
   * prefix of its id. Throws DATASET_NOT_FOUND, or CASSANDRA_UNAVAILABLE if the nodes that answer
   * cannot know whether it exists.
   */
  public DatasetView find(String ref) {
    Listing listing = table.list();
    Optional<DatasetView> found = select(listing.rows(), ref);
    if (found.isEmpty() && !listing.complete()) {
      found = select(allWithQuorum(ref), ref);
    }
    return found.orElseThrow(() -> notFound(ref));
  }

  /** Returns all versions of a dataset, the newest first. */
  public List<DatasetView> versions(DatasetView view) {
    List<DatasetView> found = VersionChains.of(table.all()).named(view.name());
    return found.isEmpty() ? List.of(view) : found;
  }

  /** Adds the allowed changes of the newest version, because all changes are applied to it. */
  public List<DatasetView> withAllowedChanges(List<DatasetView> versions) {
    DatasetView newest = versions.get(0);
    try {
      AllowedChanges allowed = ChangeRules.of(newest, manifest(newest.id()));
      return versions.stream().map(dataset -> dataset.withAllowedChanges(allowed)).toList();
    } catch (TrainyardException e) {
      log.atWarn()
          .addKeyValue("dataset", newest.id())
          .setCause(e)
          .log("Versions are listed without the allowed changes");
      return versions;
    }
  }

  private List<DatasetRow> allWithQuorum(String ref) {
    try {
      return table.allWithQuorum();
    } catch (TrainyardException e) {
      throw new TrainyardException(
          ErrorCode.CASSANDRA_UNAVAILABLE,
          "Dataset %s is not on the Cassandra nodes that are up; it may be on another one."
              .formatted(Words.printable(ref)),
          e);
    }
  }

  private static Optional<DatasetView> select(List<DatasetRow> rows, String ref) {
    List<DatasetView> views = rows.stream().map(DatasetRow::view).toList();
    return new VersionChains(views)
        .find(ref)
        .or(() -> byPrefix(views, ref))
        .or(() -> copyOf(rows, ref));
  }

  /** A copy without ids and names stands in for its original, which imported runs name. */
  private static Optional<DatasetView> copyOf(List<DatasetRow> rows, String id) {
    return rows.stream()
        .filter(row -> row.sources().contains(COPY_OF + id))
        .map(DatasetRow::view)
        .findFirst();
  }

  /** Returns the ids of all datasets and their chunks; throws if some may be missing. */
  public Set<String> referencedBlobs() {
    Set<String> ids = new HashSet<>();
    table.allWithQuorum().forEach(row -> ids.addAll(blobsOf(row.view().id())));
    return ids;
  }

  @Override
  public Set<String> blobsOf(String dataset) {
    Set<String> blobs = new HashSet<>(manifest(dataset).blobs());
    blobs.add(dataset);
    return blobs;
  }

  @Override
  public List<DatasetView> datasetsUsing(String blob) {
    return table.allWithQuorum().stream()
        .map(DatasetRow::view)
        .filter(view -> view.id().equals(blob) || references(view.id(), blob))
        .toList();
  }

  /** A lost manifest references no chunks; it is itself reported as lost. */
  private boolean references(String dataset, String blob) {
    return intactManifest(dataset).filter(found -> found.blobs().contains(blob)).isPresent();
  }

  /** Returns empty if the manifest is damaged or missing. */
  public Optional<DatasetManifest> intactManifest(String dataset) {
    try {
      return blobs.find(dataset).map(blob -> manifest(dataset));
    } catch (CorruptBlobException e) {
      log.atWarn()
          .addKeyValue("dataset", dataset)
          .setCause(e)
          .log("The manifest of a dataset is lost");
      return Optional.empty();
    }
  }

  private static Optional<DatasetView> byPrefix(List<DatasetView> all, String ref) {
    if (ref.length() < MIN_PREFIX_LENGTH) {
      return Optional.empty();
    }
    List<DatasetView> matches = all.stream().filter(view -> view.id().startsWith(ref)).toList();
    if (matches.size() > 1) {
      throw new TrainyardException(
          ErrorCode.DATASET_NOT_FOUND,
          "%d datasets have an id that begins with %s: give more of it."
              .formatted(matches.size(), ref));
    }
    return matches.stream().findFirst();
  }

  private static TrainyardException notFound(String ref) {
    String remedy =
        ref.equals(DatasetName.MNIST)
            ? "Store it with POST /store_mnist_dataset_to_cassandra."
            : "See the list of datasets.";
    return TrainyardException.of(
        ErrorCode.DATASET_NOT_FOUND,
        CodedReason.of(ReasonCode.UNKNOWN_DATASET, Words.printable(ref)),
        remedy);
  }

  /** The manifest of a dataset, by its complete id. */
  public DatasetManifest manifest(String id) {
    ByteBuffer json =
        blobs
            .readRaw(id)
            .or(() -> copyOf(table.all(), id).flatMap(copy -> blobs.readRaw(copy.id())))
            .orElseThrow(() ->
                new TrainyardException(
                    ErrorCode.DATASET_NOT_FOUND,
                    "Dataset %s is no longer stored.".formatted(Words.printable(id))));
    try {
      return Json.read(Checksums.toArray(json), DatasetManifest.class);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The manifest of dataset %s cannot be read.".formatted(id), e);
    }
  }

  /**
   * Returns the chunks of the manifests that are stored without a row in the table. Slow. Throws if
   * the result could be incomplete.
   */
  public Set<String> chunksOfLostDatasets() {
    List<BlobRecord> stored = blobs.allWithRestored();
    Set<String> listed =
        table.allWithQuorum().stream().map(row -> row.view().id()).collect(Collectors.toSet());
    return stored.stream()
        .filter(blob -> !listed.contains(blob.id()))
        .flatMap(blob -> manifestIn(blob).stream())
        .flatMap(manifest -> manifest.blobs().stream())
        .collect(Collectors.toSet());
  }

  /** Returns empty for other blobs, such as held-out predictions, which have the same kind. */
  public Optional<DatasetManifest> manifestIn(BlobRecord blob) {
    if (blob.kind() != BlobKind.MANIFEST
        || blob.rawBytes() > MAX_MANIFEST_BYTES
        || blob.attributes().containsKey(BlobRecord.RUN)) {
      return Optional.empty();
    }
    try {
      Optional<ByteBuffer> json = blobs.readRaw(blob.id());
      return json.isEmpty()
          ? Optional.empty()
          : Optional.ofNullable(Json.read(Checksums.toArray(json.get()), DatasetManifest.class))
              .filter(manifest -> Complete.lacks(manifest).isEmpty());
    } catch (IOException | CorruptBlobException e) {
      log.atDebug().addKeyValue("blob", blob.id()).setCause(e).log("A blob is no manifest");
      return Optional.empty();
    }
  }
}
