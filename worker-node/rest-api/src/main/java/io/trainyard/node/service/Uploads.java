package io.trainyard.node.service;

import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import java.util.Optional;

/** Uploads to preview before publishing. Blocking; failures are TrainyardExceptions. */
public interface Uploads {

  /**
   * Reads an upload and keeps it for some time. The same upload again returns the same result.
   *
   * @param upload its files may be moved; the caller deletes those that remain
   */
  StagedUpload stage(DatasetUpload upload);

  UploadList list();

  StagedUpload find(String id);

  /** Like {@link #find}, but does not block; empty if there is no such upload. */
  Optional<StagedUpload> staged(String id);

  /**
   * Renames the future dataset, or reads the files again with other options. If that fails, the
   * upload stays as it was.
   */
  StagedUpload change(String id, UploadChange change);

  /** Publishes the upload as a dataset. A repeated call returns the same dataset. */
  StoreAnswer publish(String id, PublishRequest request);

  void discard(String id);
}
