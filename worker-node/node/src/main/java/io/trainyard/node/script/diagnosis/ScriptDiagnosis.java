package io.trainyard.node.script.diagnosis;

import io.trainyard.contract.score.Finding;
import java.util.List;

/** Names what keeps the network of a script from learning. */
public final class ScriptDiagnosis {
  private ScriptDiagnosis() {}

  /** Returns the cause first. */
  public static List<Finding> of(ScriptEvidence evidence) {
    return List.of();
  }
}
