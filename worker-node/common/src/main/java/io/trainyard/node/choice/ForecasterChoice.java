package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import java.util.Optional;

/** Decides whether a pretrained model forecasts beside the network, which stays as it is. */
record ForecasterChoice(TrainingData data, ClusterResources cluster) {
  Recommendation addTo(Recommendation chosen, Optional<Encoder> advised, GivenSettings given) {
    Optional<Encoder> wanted = given.encoder().filter(Encoder::forecasts);
    if (wanted.isPresent()) {
      DatasetCompatibility.checkEncoder(wanted.get(), data::fits);
      return with(chosen, wanted.get(), ReasonCode.FORECASTER_GIVEN);
    }
    if (advised.isEmpty() || chosen.model() != ModelType.MLP || given.wantsNoForecaster()) {
      return chosen;
    }
    Encoder best = advised.get();
    return cluster
        .whyUnavailable(best)
        .map(why -> chosen.because(CodedReason.of(ReasonCode.FORECASTER_MISSING, best.key(), why)))
        .orElseGet(() -> with(chosen, best, ReasonCode.FORECASTER_CHOSEN));
  }

  private static Recommendation with(Recommendation chosen, Encoder encoder, ReasonCode why) {
    return FoldChoice.with(
        chosen, HyperparameterCatalog.ENCODER, encoder.key(), CodedReason.of(why, encoder.key()));
  }
}
