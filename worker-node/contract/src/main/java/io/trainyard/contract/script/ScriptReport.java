package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The batches that have no receipt yet, in order. Without any, it is a heartbeat.
 *
 * @param unsent only from the worker of a queued script, before its end
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptReport(List<ScriptBatch> batches, @Nullable UnsentFiles unsent) {
  public ScriptReport {
    batches = batches == null ? List.of() : List.copyOf(batches);
  }
}
