package io.trainyard.engine.calibration;

import io.trainyard.data.item.Split;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.HeldOutAnswer;
import io.trainyard.engine.targets.Numbers;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * Gives a trained model calibrated probabilities or the range of a number, and a test for
 * unfamiliar items. The same training gives the same result.
 */
public final class Safeguards {

  /** Nine in ten normally distributed errors are within so many times their mean size. */
  private static final double MARGIN_OF_SPREAD = 2.06;

  private static final double SMALLEST_SHARE = 0.9;

  private Safeguards() {}

  /**
   * Returns the same networks with their safeguards.
   *
   * @param heldOut as the networks gave them
   * @param step is called after each piece of work, and may throw to end it
   * @throws IOException if a chunk cannot be loaded
   */
  public static TrainedModel addTo(
      TrainedModel model, TrainingJob job, List<HeldOutAnswer> heldOut, Runnable step)
      throws IOException {
    TrainedModel measured =
        heldOut.isEmpty() ? model : model.with(measured(model, job, heldOut, step));
    return new FamiliarityFitter(model.provenance(), job, step)
        .fit()
        .map(measured::with)
        .orElse(measured);
  }

  private static ModelProvenance measured(
      TrainedModel model, TrainingJob job, List<HeldOutAnswer> heldOut, Runnable step)
      throws IOException {
    // With several networks, the answers for test items are already those of their mean.
    List<HeldOutAnswer> single = heldOut.stream().filter(one -> one.split() != Split.TEST).toList();
    EnsembleAnswers several =
        model.networks().size() > 1 && job.test().items() > 0 && !single.isEmpty()
            ? EnsembleAnswers.of(model.networks(), job.test(), step)
            : null;
    if (job.layout().target() instanceof Numbers numbers) {
      double margin =
          several == null
              ? margin(numbers, heldOut)
              : marginOfMean(margin(numbers, single), several);
      return model.provenance().withMargin(margin);
    }
    double temperature =
        several == null
            ? TemperatureFitter.fit(heldOut)
            : TemperatureFitter.forMean(TemperatureFitter.fit(single), several);
    return model.provenance().withTemperature(temperature);
  }

  private static double margin(Numbers numbers, List<HeldOutAnswer> heldOut) {
    return Objects.requireNonNull(numbers.evaluate(heldOut).margin());
  }

  /**
   * The squared error of one network is that of the mean plus their squared spread. That is exact
   * only for averages, so the margin shrinks by a tenth at most.
   */
  private static double marginOfMean(double ofOne, EnsembleAnswers answers) {
    double spread = MARGIN_OF_SPREAD * answers.spread();
    double squared = ofOne * ofOne - spread * spread;
    return squared > Math.pow(SMALLEST_SHARE * ofOne, 2)
        ? Math.sqrt(squared)
        : SMALLEST_SHARE * ofOne;
  }
}
