package io.trainyard.contract.run;

import io.trainyard.contract.error.CodedReason;
import java.util.List;

/**
 * Why the master has chosen a model type and an encoder for a dataset.
 *
 * @param reason what it has chosen, why, and about how long encoding takes, in English
 * @param codedReasons the same for other languages, one for each sentence
 */
public record ModelChoice(String reason, List<CodedReason> codedReasons) {
  public ModelChoice {
    codedReasons = List.copyOf(codedReasons);
  }
}
