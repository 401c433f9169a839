package io.trainyard.node.run;

import java.time.Instant;

/**
 * The phase of a run.
 *
 * @param since when the run entered the state that users see
 * @param reason a sentence for users
 */
public record RunStatus(RunPhase phase, Instant since, String reason) {}
