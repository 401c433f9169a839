package io.trainyard.node.script.diagnosis;

import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.script.ScriptProbe;
import io.trainyard.contract.script.ScriptSeries;
import java.util.List;

/**
 * What the rules know of a script.
 *
 * @param measurements what {@code watch} has sent, oldest first
 */
public record ScriptEvidence(ScriptSeries series, List<Measurement> measurements, boolean ended) {
  public record Measurement(NetworkSample sample, ScriptProbe probe) {}
}
