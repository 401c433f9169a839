package io.trainyard.contract.script;

import java.util.List;

/** The batches that have no receipt yet, in order. Without any, it is a heartbeat. */
public record ScriptReport(List<ScriptBatch> batches) {
  public ScriptReport {
    batches = batches == null ? List.of() : List.copyOf(batches);
  }
}
