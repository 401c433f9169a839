package io.trainyard.node.recovery;

import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.DeletionEvidence;
import java.util.Set;
import java.util.function.Supplier;

/** Takes the evidence for deletions from the journal. No later event undoes any of it. */
public record RecordedDeletions(Supplier<RunRegistry> registry, DatasetCatalog catalog)
    implements DeletionEvidence {
  @Override
  public boolean isRunDeleted(String runId) {
    return registry.get().removed().contains(runId);
  }

  /** The end of a run says nothing about a model: a lost part of the journal may have named it. */
  @Override
  public boolean hasGivenUp(String runId, BlobKind kind) {
    return registry
        .get()
        .find(runId)
        .filter(run ->
            run.isScript() || (kind == BlobKind.CHECKPOINT ? run.hasEnded() : run.modelRemoved()))
        .isPresent();
  }

  @Override
  public Set<String> chunksOfLostDatasets() {
    return catalog.chunksOfLostDatasets();
  }
}
