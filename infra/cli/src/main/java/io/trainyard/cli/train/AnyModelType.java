package io.trainyard.cli.train;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;

/** Checks a request whose model type the cluster will choose, before the cluster is started. */
public final class AnyModelType {
  private AnyModelType() {}

  /**
   * The settings for a model type that has all given hyperparameters; throws if they are invalid.
   *
   * @param varied the keys or options of further hyperparameters that the model type must have
   */
  public static TrainingSpec spec(TaskRequest request, Set<String> varied) {
    boolean fromScratch =
        Encoder.NONE.equals(request.additional().get(HyperparameterCatalog.ENCODER.key()));
    TaskRequest needed = fromScratch ? request.without(HyperparameterCatalog.ENCODER) : request;
    return needed.toSpec(
        having(Stream.concat(needed.additional().keySet().stream(), varied.stream()).toList()));
  }

  /** The first model type that has these hyperparameters, or else the MLP. */
  static ModelType having(Collection<String> hyperparameters) {
    return Stream.of(ModelType.values())
        .filter(type -> hyperparameters.stream().allMatch(key -> has(type, key)))
        .findFirst()
        .orElse(ModelType.MLP);
  }

  private static boolean has(ModelType type, String hyperparameter) {
    return HyperparameterCatalog.find(hyperparameter)
        .flatMap(known -> known.defaultOf(type))
        .isPresent();
  }
}
