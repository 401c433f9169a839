package io.trainyard.engine.calibration;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.novelty.ColumnRanges;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.EnsemblePredictions;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Gives a trained model calibrated probabilities or a prediction interval, and a {@link
 * NoveltyDetector}. The same training always gives the same result.
 */
public final class ModelCalibrator {

  private static final int BATCH_SIZE = 32;
  private static final int MAX_ITEMS = 256;
  private static final int MIN_LATEST_ITEMS = 20;

  private ModelCalibrator() {}

  /**
   * Returns the same networks with their calibration and novelty detector.
   *
   * @param heldOut the held-out predictions before calibration
   * @param cancelCheck is called after each piece of work, and may throw to stop
   * @throws IOException if a chunk cannot be loaded
   */
  public static TrainedModel calibrate(
      TrainedModel model, TrainingJob job, List<HeldOutPrediction> heldOut, Runnable cancelCheck)
      throws IOException {
    TrainedModel calibrated =
        heldOut.isEmpty()
            ? model
            : model.with(calibratedProvenance(model, job, heldOut, cancelCheck));
    return new NoveltyDetectorFitter(model.provenance(), job, cancelCheck)
        .fit(model.familiarity())
        .map(calibrated::with)
        .orElse(calibrated);
  }

  /**
   * Gives a model the ranges of this job's columns. A later {@link #calibrate} keeps them, since it
   * may see fewer items.
   */
  public static TrainedModel addColumnRanges(
      TrainedModel model, TrainingJob job, Runnable cancelCheck) throws IOException {
    ColumnRanges columns = new NoveltyDetectorFitter(model.provenance(), job, cancelCheck).ranges();
    return columns == null ? model : model.with(new NoveltyDetector(columns, null));
  }

  private static ModelProvenance calibratedProvenance(
      TrainedModel model, TrainingJob job, List<HeldOutPrediction> heldOut, Runnable cancelCheck)
      throws IOException {
    if (job.groups().byTime() && !job.layout().target().calibrationChangesScore()) {
      return model.provenance().with(job.layout().target().calibrate(latest(job, heldOut)));
    }
    List<HeldOutPrediction> outOfFold =
        heldOut.stream()
            .filter(prediction -> !job.isUnseenByAllNetworks(prediction.split()))
            .toList();

    Calibration calibration =
        model.networks().size() > 1 && job.test().items() > 0 && !outOfFold.isEmpty()
            ? job.layout()
                .itemTarget()
                .calibrateEnsemble(outOfFold, ensemblePredictions(model, job.test(), cancelCheck))
            : job.layout().target().calibrate(heldOut);
    return model.provenance().with(calibration);
  }

  /**
   * Only the test items show the errors on later items, since a fold has seen the periods around
   * its own. If they are too few to calibrate with, the items just before them are added.
   */
  private static List<HeldOutPrediction> latest(TrainingJob job, List<HeldOutPrediction> heldOut) {
    long tested = heldOut.stream().filter(item -> item.split() == Split.TEST).count();
    return heldOut.stream()
        .sorted(
            Comparator.comparing((HeldOutPrediction item) -> item.split() != Split.TEST)
                .thenComparingInt(item -> -job.groups().groupOf(item.split(), item.index())))
        .limit(Math.max(tested, MIN_LATEST_ITEMS))
        .toList();
  }

  /**
   * Runs every network on the first test items, which are a fair sample because stored splits are
   * interleaved. If the folds were trained on these items, the networks differ less on them, which
   * makes the correction conservative.
   */
  private static EnsemblePredictions ensemblePredictions(
      TrainedModel model, SplitData test, Runnable cancelCheck) throws IOException {
    List<Network> networks = model.networks();
    List<List<float[]>> items = new ArrayList<>();
    Batch batch = networks.get(0).newBatch(BATCH_SIZE);
    int outputSize = networks.get(0).layout().target().outputSize();
    try (BatchLoader stream = test.inOrder()) {
      while (items.size() < MAX_ITEMS && stream.next(batch)) {
        List<float[]> outputs =
            networks.stream()
                .map(network -> model.meanOutputsWithTrees(List.of(network), batch))
                .toList();
        for (int item = 0; item < batch.items(); item++) {
          int offset = item * outputSize;
          items.add(
              outputs.stream()
                  .map(all -> Arrays.copyOfRange(all, offset, offset + outputSize))
                  .toList());
        }
        cancelCheck.run();
      }
    }
    return new EnsemblePredictions(items);
  }
}
