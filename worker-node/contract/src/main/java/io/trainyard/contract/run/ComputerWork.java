package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What one computer has done in the current or the last attempt of a run.
 *
 * @param share of the work that could be divided, 0 to 1
 * @param savedSeconds about how much longer the run would have taken without it; null for the run's
 *     own computer, and for rounds with a fixed number of workers
 * @param linkMegabits per second, as the messages of rounds went, latency included
 * @param released why it does not help now, or did not at the end: {@code SLOW_LINK}, {@code
 *     NO_GAIN}, {@code UNRELIABLE}, {@code ENOUGH_COMPUTERS} or {@code SHORT_RUN}
 * @param failure why it counts as {@code UNRELIABLE}: {@code LATE}, {@code INCOMPLETE}, {@code
 *     NOT_FINITE}, {@code HIGH_LOSS} or {@code LARGE_CHANGE}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ComputerWork(
    String computer,
    double share,
    @Nullable Double savedSeconds,
    @Nullable Double linkMegabits,
    @Nullable String released,
    @Nullable String failure) {}
