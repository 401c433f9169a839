package io.trainyard.tools.soak;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * An injected fault and the recovery from it.
 *
 * @param atSeconds time since the start of the soak
 * @param frozenSeconds duration of a FREEZE
 * @param upSeconds time from the signal, or from the end of a FREEZE, until every service answered
 *     and the health of the master was UP; null if that never happened
 * @param run the run that the worker was training
 * @param runSeconds time from the signal until that run continued or ended
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record FaultRecord(
    double atSeconds,
    PlannedFault.Kind kind,
    String service,
    long frozenSeconds,
    @Nullable Double upSeconds,
    @Nullable String run,
    @Nullable Double runSeconds) {}
