package io.trainyard.contract.telemetry;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.score.Estimate;
import org.jspecify.annotations.Nullable;

/**
 * A record of the tasks topic, which offers an attempt to the workers.
 *
 * @param openedAt journal offset of the attempt's AttemptOpened; a worker applies the journal up to
 *     it before it decides
 * @param failure why the run cannot be trained, which the master has found out. Only an owner can
 *     fail a run, so the worker claims the attempt and reports this. Null in all other tasks
 * @param earlier the estimate of a model of an earlier version of the dataset, if there is one
 * @param continuedEpoch the epoch of the model of the run that this one continues; null unless that
 *     run has succeeded and still exists. Workers do not know all runs that have ended
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Task(
    String runId,
    int attempt,
    RunSpec spec,
    String datasetId,
    long openedAt,
    @Nullable RunError failure,
    @Nullable Estimate earlier,
    @Nullable Integer continuedEpoch) {}
