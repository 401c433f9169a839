package io.trainyard.node.dataset.version;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.ChunkGarbageCollector;
import io.trainyard.node.dataset.DatasetPublisher;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.dataset.ParallelChunkWriter;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.dataset.stored.VersionErrors;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes and publishes versions of datasets. Blocking. Safe for use by any thread. */
public record DatasetVersions(
    DatasetCatalog catalog,
    BlobStore blobs,
    BlobCache cache,
    DatasetPublisher publisher,
    ChunkGarbageCollector collector,
    FreeDiskCheck disk) {

  public VersionAnswer add(
      String ref, VersionRequest request, List<UploadedFile> files, Path scratch) {
    List<String> stored = new ArrayList<>();
    disk.check();
    try {
      return collector.withStoringLock(
          () -> make(chain(ref, request.onto()), request, files, scratch, stored));
    } catch (RuntimeException e) {
      collector.collectAfterFailure(stored);
      throw e;
    }
  }

  /** Returns the versions from the base to the parent of the new one. */
  private List<DatasetView> chain(String ref, @Nullable String onto) {
    DatasetView base = catalog.find(ref);
    if (base.hasName(ref)) {
      // The name would mean the new version when the request is repeated, with other positions.
      throw VersionErrors.invalid(
          "dataset",
          "Name the version that you changed, such as %s, or give its id.",
          base.versionName());
    }
    DatasetView parent = onto == null ? base : catalog.find(onto);
    if (!parent.name().equals(base.name()) || parent.versionNumber() < base.versionNumber()) {
      throw VersionErrors.invalid(
          "onto", "%s is no later version of %s.", parent.versionName(), base.versionName());
    }
    return catalog.versions(base).stream()
        .filter(view ->
            view.versionNumber() >= base.versionNumber()
                && view.versionNumber() <= parent.versionNumber())
        .sorted(Comparator.comparingInt(DatasetView::versionNumber))
        .toList();
  }

  /**
   * Does the work even for an outdated parent: only the result shows that a request is repeated.
   */
  private VersionAnswer make(
      List<DatasetView> chain,
      VersionRequest request,
      List<UploadedFile> files,
      Path scratch,
      List<String> stored) {
    DatasetView parent = chain.getLast();
    try (var writer =
        new ParallelChunkWriter(
            raw -> blobs.put(BlobKind.CHUNK, ByteBuffer.wrap(raw), Map.of()), stored)) {
      return new VersionMaker(catalog::manifest, cache::bytes)
          .make(chain, request, files, scratch, writer)
          .map(made ->
              new VersionAnswer(
                  publisher.publishVersion(parent, made.details(), made.packed()), made.notes()))
          .orElseGet(() ->
              new VersionAnswer(
                  parent, List.of(ImportNote.CHANGES_PRESENT.sentence(parent.versionName()))));
    } catch (IOException e) {
      throw disk.unreadable(e);
    }
  }
}
