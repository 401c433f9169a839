package io.trainyard.store.blob;

import io.trainyard.contract.dataset.DatasetView;
import java.util.List;
import java.util.Set;

/** Links datasets and their blobs. Blocking; failures are TrainyardExceptions. */
public interface BlobReferences {
  /** Ids of the manifest and the chunks of a dataset; throws if the manifest cannot be read. */
  Set<String> blobsOf(String dataset);

  /** The datasets that reference a blob; skips those with an unreadable manifest. */
  List<DatasetView> datasetsUsing(String blob);
}
