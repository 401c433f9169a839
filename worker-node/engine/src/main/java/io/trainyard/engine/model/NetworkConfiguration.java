package io.trainyard.engine.model;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.engine.dl4j.Dl4jConfiguration;
import io.trainyard.engine.dl4j.Dl4jSettings;
import io.trainyard.engine.network.NamedParameter;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.simd.optimizer.Muon;
import io.trainyard.simd.optimizer.ParameterTensor;
import io.trainyard.simd.optimizer.WholeGradientUpdate;

/** Combines the description of a network with the hyperparameters of its optimizer. */
final class NetworkConfiguration {
  /** Muon needs several copies of a weight, and its time grows faster than the weight's size. */
  private static final long MAX_MUON_WEIGHTS = 2_500_000;

  private NetworkConfiguration() {}

  /** The hyperparameters must be those from which the layout was made. */
  static Dl4jConfiguration of(NetworkLayout layout, Hyperparameters hyperparameters) {
    Optimizer optimizer = Optimizer.of(hyperparameters, layout.model());
    return new Dl4jConfiguration(
        layout.withDropout(hyperparameters),
        new Dl4jSettings(
            nativeSeed(hyperparameters.seed()),
            rateFactor ->
                optimizer.updater(
                    hyperparameters.learningRate(),
                    rateFactor * adamwFactor(layout, hyperparameters),
                    layout.architecture().adamBeta2()),
            optimizer.regularization(
                hyperparameters.get(HyperparameterCatalog.WEIGHT_DECAY, layout.model())),
            () -> layout.itemTarget().outputLayer()),
        /* forOutputs= */ false);
  }

  /** All parameter groups have this factor, so Muon's own one must cancel it. */
  private static double adamwFactor(NetworkLayout layout, Hyperparameters hyperparameters) {
    return Optimizer.of(hyperparameters, layout.model()) == Optimizer.MUON
        ? hyperparameters.get(HyperparameterCatalog.ADAMW_FACTOR, layout.model())
        : 1;
  }

  /** Returns the tensors that are trained, each with its formula, and the limit of the gradient. */
  static WholeGradientUpdate.Settings update(
      NetworkLayout layout, Hyperparameters hyperparameters) {
    boolean muon = Optimizer.of(hyperparameters, layout.model()) == Optimizer.MUON;
    double muonRate = Muon.RATE_FACTOR / adamwFactor(layout, hyperparameters);
    return new WholeGradientUpdate.Settings(
        layout
            .description()
            .allLayers()
            .flatMap(layer ->
                layer.parameters().stream()
                    .filter(NamedParameter::isTrained)
                    .map(parameter -> tensor(layer, parameter, muon, muonRate)))
            .toList(),
        hyperparameters.get(HyperparameterCatalog.CLIP_NORM, layout.model()));
  }

  /** Muon trains the weights of hidden dense layers and of convolutions over pictures. */
  private static ParameterTensor tensor(
      NetworkLayer layer, NamedParameter parameter, boolean muon, double muonRate) {
    boolean weight = parameter.role() == NamedParameter.Role.WEIGHT;
    boolean hiddenMatrix =
        !layer.isOutput() && (layer.spec() instanceof LayerSpec.Dense || layer.input().isPicture());
    ParameterTensor.Update update =
        !muon || !weight || !hiddenMatrix || parameter.size() > MAX_MUON_WEIGHTS
            ? ParameterTensor.Update.RULE
            : layer.normalized()
                ? ParameterTensor.Update.MUON_WITH_FIXED_NORM
                : ParameterTensor.Update.MUON;
    int rows = parameter.shape().get(0);
    return new ParameterTensor(
        (int) parameter.offset(),
        rows,
        (int) (parameter.size() / rows),
        weight && layer.training().decays(),
        update,
        muonRate);
  }

  /** Never returns 0, which ND4J would replace by a random seed. */
  static long nativeSeed(long seed) {
    long mixed = SeedMixer.mix(seed);
    return mixed == 0 ? 1 : mixed;
  }
}
