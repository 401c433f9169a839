package io.trainyard.node.audit;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.node.audit.AuditFindings.Invariant;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunBlobIds;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.store.blob.CorruptBlobException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Verifies each run's current checkpoint, model and files in the store. A blob that runs have
 * stopped using during the audit may be deleted already, which is no violation. Blocking; for one
 * thread and one audit.
 */
final class StoredBlobCheck {
  private final Consumer<String> verifier;
  private final Supplier<RunRegistry> currentRegistry;
  private final Set<String> verifiedCheckpoints = new HashSet<>();
  private final Set<String> verifiedModels = new HashSet<>();
  private final Set<String> verifiedFiles = new HashSet<>();

  StoredBlobCheck(Consumer<String> verifier, Supplier<RunRegistry> currentRegistry) {
    this.verifier = verifier;
    this.currentRegistry = currentRegistry;
  }

  void verify(RunRegistry registry, AuditFindings findings) {
    for (Run run : registry.runs().values()) {
      Optional<String> checkpoint =
          run.resumeCheckpoint().or(run.checkpoints()::newest).map(Checkpoint::blobId);
      checkpoint.ifPresent(id -> verify("checkpoint", id, verifiedCheckpoints, run, findings));
      run.modelId().ifPresent(id -> verify("model", id, verifiedModels, run, findings));
      RunBlobIds.ofScript(run).forEach(id -> verify("file", id, verifiedFiles, run, findings));
    }
  }

  private void verify(
      String kind, String id, Set<String> verified, Run run, AuditFindings findings) {
    if (verified.contains(id)) {
      return;
    }
    try {
      verifier.accept(id);
      verified.add(id);
    } catch (CorruptBlobException e) {
      if (currentRegistry.get().find(run.id()).stream()
          .flatMap(RunBlobIds::of)
          .anyMatch(id::equals)) {
        findings.add(Invariant.I4, run.id(), "Its " + kind + " cannot be used: " + e.getMessage());
      }
    }
  }

  int verifiedCheckpoints() {
    return verifiedCheckpoints.size();
  }

  int verifiedModels() {
    return verifiedModels.size();
  }
}
