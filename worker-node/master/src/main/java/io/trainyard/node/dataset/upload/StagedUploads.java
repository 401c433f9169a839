package io.trainyard.node.dataset.upload;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.node.dataset.DatasetStoringProgress;
import io.trainyard.node.dataset.KeyedLocks;
import io.trainyard.node.dataset.stored.DatasetName;
import io.trainyard.node.dataset.upload.PendingUpload.UploadFiles;
import io.trainyard.node.dataset.upload.PendingUpload.UploadItems;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.Uploads;
import io.trainyard.store.blob.Checksums;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Uploads that were read and wait on the disk of this master to be published. They are discarded an
 * hour after their last upload, or when the process ends. Blocking. Safe for use by any thread.
 */
public final class StagedUploads implements Uploads {
  static final Duration LIFETIME = Duration.ofHours(1);
  private static final int MAX_UPLOADS = 32;
  private static final int MAX_UPLOADS_OF_A_PERSON = 4;
  private static final int ID_LENGTH = 16;

  private final UploadReader uploadReader;
  private final Publisher publisher;
  private final Clock clock;
  private final AtomicLong uses = new AtomicLong();
  private final KeyedLocks locks = new KeyedLocks();
  private final Map<String, PendingUpload> pendingUploads = new ConcurrentHashMap<>();
  private final Map<String, PublishedUpload> publishedUploads = new ConcurrentHashMap<>();

  /** Stores an upload as a dataset, unless it is stored already. */
  public interface Publisher {
    StoreAnswer publish(DatasetUpload upload, String digest, ParsedDataset dataset);

    /** Returns the answer for a dataset that was published with this name before. */
    StoreAnswer findStored(String datasetId, String name);
  }

  public StagedUploads(
      UploadParser uploadParser,
      StagingDirectories stagingDirectories,
      Publisher publisher,
      DatasetStoringProgress datasetStoringProgress,
      Clock clock) {
    this.uploadReader = new UploadReader(uploadParser, stagingDirectories, datasetStoringProgress);
    this.publisher = publisher;
    this.clock = clock;
  }

  /** The dataset of a published upload, for a repeated request to publish it. */
  private record PublishedUpload(String datasetId, String name, Instant expiresAt) {}

  /** Grows with each upload that is staged or published. */
  public long countUses() {
    return uses.get();
  }

  @Override
  public StagedUpload stage(DatasetUpload given) {
    uses.incrementAndGet();
    String name = DatasetName.of(given.submittedBy(), given.name());
    DatasetUpload upload =
        new DatasetUpload(name, given.content(), given.options(), given.ask(), given.submittedBy());
    String hashes = UploadDigest.ofFiles(upload.content());
    Optional<StagedUpload> staged = Optional.empty();
    for (int copy = 0; staged.isEmpty(); copy++) {
      String id =
          idOf(
              UploadDigest.of(hashes, upload.options()) + Objects.toString(given.submittedBy(), ""),
              name,
              copy);
      staged = locks.withLock(id, () -> stageAs(id, upload, hashes));
    }
    return staged.get();
  }

  /**
   * The id follows from the content, so that a repeated request finds its upload.
   *
   * @param copy above 0 if the upload with the usual id has been changed since
   */
  private static String idOf(String digest, String name, int copy) {
    String content = digest + "\n" + name + (copy == 0 ? "" : "\n" + copy);
    return Checksums.sha256OfText(content).substring(0, ID_LENGTH);
  }

  /** Returns empty if the id belongs to an upload that has been changed since. */
  private Optional<StagedUpload> stageAs(String id, DatasetUpload upload, String hashes) {
    PendingUpload known = pendingUploads.get(id);
    String digest = UploadDigest.of(hashes, upload.options());
    if (known != null && !known.resultsFrom(digest, upload.name())) {
      return Optional.empty();
    }
    if (known != null && known.lacksConverter()) {
      release(id);
      known = null;
    }
    PendingUpload staged =
        known == null ? read(id, upload, hashes) : known.expiringAt(clock.instant().plus(LIFETIME));
    pendingUploads.put(id, staged);
    publishedUploads.remove(id);
    return Optional.of(staged.view());
  }

  private PendingUpload read(String id, DatasetUpload upload, String hashes) {
    long own =
        pendingUploads.values().stream()
            .filter(
                other -> Objects.equals(other.files().upload().submittedBy(), upload.submittedBy()))
            .count();
    if (own >= (upload.submittedBy() == null ? MAX_UPLOADS : MAX_UPLOADS_OF_A_PERSON)) {
      throw new TrainyardException(
          ErrorCode.BUSY,
          "%d uploads already wait to be published. Publish or discard some: `trainyard dataset uploads` shows them."
              .formatted(own));
    }
    UploadFiles files = uploadReader.take(upload, hashes);
    try {
      UploadItems items = uploadReader.read(files);
      Instant now = clock.instant();
      return new PendingUpload(id, now, now.plus(LIFETIME), files, items);
    } catch (RuntimeException | Error e) {
      files.directory().close();
      throw e;
    }
  }

  @Override
  public StagedUpload change(String id, UploadChange change) {
    discardExpired();
    return locks.withLock(
        id,
        () -> {
          PendingUpload known = require(id).expiringAt(clock.instant().plus(LIFETIME));
          // It must not expire while its files are read again.
          pendingUploads.put(id, known);
          PendingUpload changed = apply(change, known);
          pendingUploads.put(id, changed);
          if (!changed.items().directory().equals(known.items().directory())) {
            known.items().close();
          }
          return changed.view();
        });
  }

  private PendingUpload apply(UploadChange change, PendingUpload known) {
    DatasetUpload old = known.files().upload();
    String name =
        change.name() == null ? old.name() : DatasetName.of(old.submittedBy(), change.name());
    UploadOptions options = change.uploadOptions().orElse(old.options());
    UploadFiles files =
        known
            .files()
            .with(new DatasetUpload(name, old.content(), options, old.ask(), old.submittedBy()));
    boolean same = options.equals(old.options());
    return known.with(files, same ? known.items() : uploadReader.read(files));
  }

  @Override
  public UploadList list() {
    discardExpired();
    return new UploadList(
        pendingUploads.values().stream()
            .map(PendingUpload::view)
            .sorted(Comparator.comparing(StagedUpload::stagedAt).reversed())
            .toList());
  }

  @Override
  public StagedUpload find(String id) {
    discardExpired();
    return require(id).view();
  }

  @Override
  public Optional<StagedUpload> staged(String id) {
    return Optional.ofNullable(pendingUploads.get(id)).map(PendingUpload::view);
  }

  /** Reads an upload while nothing changes it; empty if there is none with this id. */
  public <T> Optional<T> inspect(String id, Function<PendingUpload, T> read) {
    return locks.withLock(id, () -> Optional.ofNullable(pendingUploads.get(id)).map(read));
  }

  private PendingUpload require(String id) {
    PendingUpload found = pendingUploads.get(id);
    if (found == null) {
      throw TrainyardException.of(
          ErrorCode.UPLOAD_NOT_FOUND, CodedReason.of(ReasonCode.UPLOAD_GONE), Words.printable(id));
    }
    return found;
  }

  @Override
  public StoreAnswer publish(String id, PublishRequest request) {
    uses.incrementAndGet();
    return locks.withLock(
        id,
        () -> {
          PublishedUpload before = publishedUploads.get(id);
          if (before != null && !pendingUploads.containsKey(id)) {
            return publisher.findStored(before.datasetId(), before.name());
          }
          PendingUpload upload = require(id);
          ParsedDataset dataset = upload.items().dataset();
          if (dataset.faultCount() > 0 && !request.lenient()) {
            throw faultsRefused(dataset);
          }
          String name = upload.files().upload().name();
          StoreAnswer stored =
              publisher.publish(upload.files().upload(), upload.sourceDigest(), dataset);
          publishedUploads.put(
              id, new PublishedUpload(stored.id(), name, clock.instant().plus(LIFETIME)));
          release(id);
          return stored;
        });
  }

  public static TrainyardException faultsRefused(ParsedDataset dataset) {
    return DatasetErrors.faultyItems(
        dataset.faultCount(),
        dataset.items(),
        dataset.firstFaults(),
        "Correct them, or publish only the others (leaveOutFaults).");
  }

  @Override
  public void discard(String id) {
    locks.withLock(
        id,
        () -> {
          var _ = require(id);
          release(id);
          return id;
        });
  }

  private void release(String id) {
    PendingUpload upload = pendingUploads.remove(id);
    if (upload != null) {
      upload.close();
    }
  }

  public void discardExpired() {
    Instant now = clock.instant();
    publishedUploads.values().removeIf(published -> published.expiresAt().isBefore(now));
    for (String id : List.copyOf(pendingUploads.keySet())) {
      if (isExpired(id, now)) {
        String _ =
            locks.withLock(
                id,
                () -> {
                  if (isExpired(id, now)) {
                    release(id);
                  }
                  return id;
                });
      }
    }
  }

  private boolean isExpired(String id, Instant now) {
    PendingUpload upload = pendingUploads.get(id);
    return upload != null && upload.expiresAt().isBefore(now);
  }
}
