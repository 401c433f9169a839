package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.network.NetworkDescription;
import org.jspecify.annotations.Nullable;

/** Describes the network of a run that is not submitted yet, with the checks of a submission. */
public record NetworkPreviewer(TrainingData data, ClusterResources cluster) {
  /** Describes the layers also if another setting is refused, so that they can still be edited. */
  public NetworkPreview of(TrainingSpec spec) {
    try {
      DatasetCompatibility.check(spec, data);
    } catch (TrainyardException refusal) {
      return refused(spec, refusal.problem());
    }
    TrainingTime time = TrainingTime.on(data, cluster).forRun(spec);
    long budget = TimeText.secondsOf(spec.hyperparameters());
    boolean usesUp = budget > 0 && !TimeBudget.hasTimeToSpare(spec, data);
    return describe(
        spec, usesUp ? budget : time.seconds(spec.model(), spec.hyperparameters()), null);
  }

  private NetworkPreview refused(TrainingSpec spec, Problem problem) {
    boolean hasInput = Encoder.of(spec.hyperparameters()).map(data::fits).orElse(true);
    NetworkPreview bare = NetworkPreview.refused(spec.model(), spec.hyperparameters(), problem);
    try {
      return hasInput ? describe(spec, 0, problem) : bare;
    } catch (TrainyardException noNetwork) {
      return bare;
    }
  }

  private NetworkPreview describe(TrainingSpec spec, long seconds, @Nullable Problem problem) {
    NetworkDescription network = data.layout(spec.model(), spec.hyperparameters()).description();
    return new NetworkPreview(
        spec.model(),
        spec.hyperparameters(),
        LayerText.of(network.hiddenLayers()),
        network.input().dimensions(),
        network.views(),
        network.parameterCount(),
        network.multiplyAdds(),
        seconds,
        problem);
  }
}
