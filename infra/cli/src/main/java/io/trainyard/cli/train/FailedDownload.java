package io.trainyard.cli.train;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunView;
import java.util.Set;

/** Recognises a run that has failed only because the master chose an encoder that it cannot get. */
final class FailedDownload {

  private static final Set<String> GIVEN =
      Set.of(ReasonCode.CHOSE_GIVEN_ENCODER.name(), ReasonCode.FORECASTER_GIVEN.name());

  private FailedDownload() {}

  /** Returns whether the same request would get a run without that encoder now. */
  static boolean leavesAnotherChoice(RunView ended, TrainyardClient client) {
    RunError error = ended.error();
    ModelChoice choice = ended.choice();
    if (error == null
        || !error.code().equals(RunError.WEIGHTS_UNAVAILABLE)
        || choice == null
        // Notes come last, so a choice that begins with one has not chosen the encoder.
        || choice.codedReasons().stream().limit(1).anyMatch(SettingNote::isNote)
        || isEncoderGiven(choice)) {
      return false;
    }
    Recommendation next = client.datasets().defaults(ended.training().dataset()).recommended();
    return !Encoder.of(next.hyperparameters()).equals(ended.work().encoder());
  }

  private static boolean isEncoderGiven(ModelChoice choice) {
    return choice.codedReasons().stream().anyMatch(reason -> GIVEN.contains(reason.code()));
  }

  /** The choice of the next run says why the download has failed. */
  static String sentence(RunView ended) {
    return "Run "
        + ended.runId()
        + " has failed, because its weights could not be fetched. Another run follows.";
  }
}
