package io.trainyard.node.run;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.Origin;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.search.Trial;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run as it was submitted. Immutable.
 *
 * @param offset the journal offset of the Submitted event; within a priority, lower offsets go
 *     first
 * @param startFrom the checkpoint to start from; null for a new network
 * @param origin the cluster that an imported run comes from; null for a run of this cluster
 * @param trial its place in a search; null if it is not part of one
 * @param given the keys of the settings that a user has given; null if that is unknown
 */
public record Submission(
    String runId,
    long offset,
    Instant submittedAt,
    RunSpec spec,
    String requestHash,
    @Nullable Lineage parent,
    @Nullable Checkpoint startFrom,
    @Nullable Origin origin,
    @Nullable Trial trial,
    @Nullable List<String> given) {

  Submission withoutTrial() {
    return new Submission(
        runId, offset, submittedAt, spec, requestHash, parent, startFrom, origin, null, given);
  }

  Submission with(RunSpec other) {
    return new Submission(
        runId, offset, submittedAt, other, requestHash, parent, startFrom, origin, trial, given);
  }
}
