package io.trainyard.store.blob;

import java.util.Set;

/** Knows two runs, whose ids say what became of them: "deleted" and "ended". */
public record NamedRuns() implements DeletionEvidence {
  @Override
  public boolean isRunDeleted(String runId) {
    return runId.equals("deleted");
  }

  @Override
  public boolean hasGivenUp(String runId, BlobKind kind) {
    return runId.equals("ended");
  }

  @Override
  public Set<String> chunksOfLostDatasets() {
    return Set.of();
  }
}
