package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Reports that a worker process has ended. The supervisor that started the process sends it.
 *
 * @param pid {@link #NEWEST_PROCESS} if the sender does not know it
 * @param forGood whether a person removed the worker, so that its absence is no fault; null means
 *     false
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record WorkerExit(long pid, @Nullable Boolean forGood) {
  public static final long NEWEST_PROCESS = 0;
}
