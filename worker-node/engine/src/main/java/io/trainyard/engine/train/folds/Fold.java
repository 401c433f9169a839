package io.trainyard.engine.train.folds;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.data.item.FoldAssignment;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.PooledItems;
import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.ItemTarget;
import io.trainyard.engine.train.TrainingJob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The data of one fold of a cross-validation.
 *
 * @param training the items of all other folds
 * @param validation the fold's own items, which its network never trains on
 * @param sample the validation items whose predictions are kept, in their order
 */
public record Fold(int number, SplitData training, SplitData validation, List<Item> sample) {
  /**
   * An item that the fold's network does not train on.
   *
   * @param position its position among the fold's validation items
   * @param index its position in its original split
   * @param half 0 or 1, see {@link OutOfFoldPredictions}
   */
  @SuppressWarnings("ArrayRecordComponent") // Items are never compared.
  record Item(int position, Split split, int index, double[] label, int half) {}

  /**
   * Cuts the {@link TrainingJob#trainedSplits} of a job into stratified folds.
   *
   * @throws TrainyardException if the items are not held in memory
   */
  public static List<Fold> allOf(TrainingJob job) {
    PooledItems pool = pool(job);
    int count = job.hyperparameters().folds();
    ItemTarget target = job.layout().itemTarget();
    FoldAssignment assignment =
        FoldAssignment.of(
            target.strata(pool.items(), pool::labelOf),
            target.hasOrderedStrata(),
            job.groups(),
            count,
            job.hyperparameters().seed());
    HeldOutSample sample = sampleOf(job);
    return IntStream.range(0, count).mapToObj(fold -> of(fold, pool, assignment, sample)).toList();
  }

  public static HeldOutSample sampleOf(TrainingJob job) {
    long items = job.training().items() + job.validation().items() + job.test().items();
    return HeldOutSample.of(items, job.layout().target().outputSize());
  }

  private static PooledItems pool(TrainingJob job) {
    List<SplitData> splits = job.trainedSplits().stream().map(job::split).toList();
    if (splits.stream().allMatch(InMemorySplitData.class::isInstance)) {
      return new PooledItems(splits.stream().map(InMemorySplitData.class::cast).toList());
    }
    throw TrainyardException.ofField(
        ErrorCode.INVALID_HYPERPARAMETER,
        HyperparameterCatalog.FOLDS.key(),
        "Folds need the whole dataset in a worker's memory, and this one is too large. Set folds to 1.");
  }

  private static Fold of(int fold, PooledItems pool, FoldAssignment all, HeldOutSample sample) {
    int[] own = all.positions(fold).toArray();
    List<Item> items = new ArrayList<>();
    for (int position = 0; position < own.length; position++) {
      int pooled = own[position];
      if (sample.contains(pooled)) {
        items.add(
            new Item(
                position,
                pool.splitOf(pooled),
                pool.indexOf(pooled),
                pool.labelOf(pooled),
                all.halfOf(pooled)));
      }
    }
    IntStream others =
        IntStream.range(0, pool.items()).filter(pooled -> all.foldOf(pooled) != fold);
    return new Fold(fold, pool.select(others), pool.select(IntStream.of(own)), items);
  }

  /** Returns the job that trains this fold from the beginning. Each fold has its own seed. */
  TrainingJob job(NetworkLayout layout, Hyperparameters run) {
    Hyperparameters own =
        new Hyperparameters(
            run.epochs(),
            run.batchSize(),
            run.learningRate(),
            SeedMixer.mix(run.seed(), number),
            run.additional());
    return TrainingJob.of(layout, own, training, validation, validation);
  }

  /** Pairs the wanted items of the sample with their predictions, whose shape is (item, output). */
  List<HeldOutPrediction> heldOut(float[] predictions, int outputSize, Predicate<Item> wanted) {
    return IntStream.range(0, sample.size())
        .filter(i -> wanted.test(sample.get(i)))
        .mapToObj(i -> {
          Item item = sample.get(i);
          float[] prediction =
              Arrays.copyOfRange(predictions, i * outputSize, (i + 1) * outputSize);
          return new HeldOutPrediction(
              item.split(), item.index(), item.label(), prediction, number, List.of());
        })
        .toList();
  }
}
