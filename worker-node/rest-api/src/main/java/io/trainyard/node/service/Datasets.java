package io.trainyard.node.service;

import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.Embedding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The stored datasets. Blocking; failures are TrainyardExceptions. A {@code ref} is an id, a unique
 * prefix of an id, or one of the names.
 */
public interface Datasets {

  /** Stores MNIST unless it is stored already. */
  StoreAnswer storeMnist(MnistSourceChoice source);

  /** Stores an uploaded dataset, which must have no faults. The caller deletes the staged files. */
  StoreAnswer add(DatasetUpload upload);

  DatasetList list();

  /** Returns the datasets that are being stored at the moment. Does not block. */
  List<Storing> storing();

  DatasetView find(String ref);

  /** Returns all versions of the dataset, the newest first. */
  default List<DatasetView> versions(String ref) {
    return List.of(find(ref));
  }

  /** Lists the versions with what a new version may change, which reads a manifest for each. */
  default List<DatasetView> versionsWithAllowedChanges(String ref) {
    return versions(ref);
  }

  /** Makes a new version. The caller deletes the files and the folder for temporary ones. */
  VersionAnswer addVersion(
      String base, VersionRequest changes, List<UploadedFile> files, Path scratch);

  /** Returns the nodes and the cache that hold its chunks. */
  ChunkMap chunks(String ref);

  /** Some of its training items. */
  SampleList samples(String ref);

  /** The items at these positions of a split, with their origins, in the order of the positions. */
  SampleList items(String ref, Split split, List<Long> positions, int pictureSide);

  DatasetManifest manifest(String id);

  /**
   * Removes the dataset; if {@code ref} is one of several names, removes only this name. A name
   * stands for all its versions.
   */
  void remove(String ref);

  /** Loads all chunks of the dataset into Redis. */
  WarmAnswer warm(String ref);

  /** Returns the dataset that an upload would become; empty if no upload has this id. */
  default Optional<Planned> planned(String uploadId) {
    return Optional.empty();
  }

  /**
   * Returns whether the classes of the pictures in a dataset or an upload look the same in a
   * mirror.
   */
  default boolean isMirrorSymmetric(String id) {
    return false;
  }

  /** A dataset that is not stored: it has the id of its upload, and no chunks. */
  record Planned(DatasetView view, DatasetManifest manifest) {}

  /**
   * Throws INSUFFICIENT_STORAGE unless the disk has room for the embeddings that are not stored
   * yet.
   */
  void checkRoomFor(DatasetManifest manifest, Embedding embedding);
}
