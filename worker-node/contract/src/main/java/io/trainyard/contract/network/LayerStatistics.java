package io.trainyard.contract.network;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import org.jspecify.annotations.Nullable;

/**
 * One layer before the step of one iteration, measured on 32 training items without dropout. A
 * figure has three significant digits. It is null if the layer has no such thing, or if it is not
 * finite. Frozen weights have only a histogram. The weights of batch norm are its gamma.
 *
 * @param layer the name of its {@link io.trainyard.contract.model.LayerView}
 * @param gradient the root mean square of the gradient of the mean loss by its weights. In the
 *     first iteration, it is 0 before an output layer whose weights start at 0
 * @param updateRatio the norm of one step's change of its weights, divided by their norm
 * @param activationMean the mean of its outputs
 * @param activationDeviation their standard deviation
 * @param deadShare the share of its units or channels that pass on no gradient for any measured
 *     item, from 0 to 1: a ReLU that stays at 0, or a saturated sigmoid or tanh. Only the row of an
 *     activation has it, not that of the layer before
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LayerStatistics(
    String layer,
    @Nullable Double gradient,
    @Nullable Double updateRatio,
    @Nullable Double activationMean,
    @Nullable Double activationDeviation,
    @Nullable Double deadShare,
    @Nullable Histogram weights) {
  /** The rule of thumb for the update ratio is a thousandth, give or take a factor of ten. */
  public static final double LOWEST_USUAL_UPDATE = 1e-4;

  /** Muon takes larger steps, while the output layer still learns with AdamW. */
  public static double highestUsualUpdate(Hyperparameters settings, ModelType model) {
    return settings.get(HyperparameterCatalog.OPTIMIZER, model).equals("muon") ? 0.1 : 0.01;
  }
}
