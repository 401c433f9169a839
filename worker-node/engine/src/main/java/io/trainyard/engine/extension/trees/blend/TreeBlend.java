package io.trainyard.engine.extension.trees.blend;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.model.ClassWeights;
import io.trainyard.engine.model.trees.BlendedTrees;
import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.model.trees.TreeKind;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Blends trained trees with the networks of a finished training, and predicts the held-out items
 * again. The {@link BlendWeights} of a fold are chosen on the items of the other folds, and those
 * of a single network on the validation items. So the verdict is never measured on the items that
 * chose the weights.
 *
 * @param step runs after each batch; it may throw to stop the work
 */
public record TreeBlend(
    TrainingJob job,
    TrainingOutcome.Finished networks,
    Map<TreeTrainer.Job, TreeEnsemble> grown,
    Runnable step) {
  private static final int BATCH_SIZE = 256;

  private static final int ITEMS_PER_TASK = 64;

  /** Returns the outcome with the blended model. The seconds are the trees' training time. */
  public TrainingOutcome.Finished finish(double seconds) throws IOException {
    List<MemberPredictions> heldOutItems = new ArrayList<>();
    for (Split split : Split.values()) {
      if (!job.isUnseenByAllNetworks(split)) {
        heldOutItems.addAll(predictWithTrees(split));
      }
    }
    List<BlendWeights> weights =
        ComputeThreads.shared().map(folds(), fold -> chooseWeights(fold, heldOutItems));
    List<HeldOutPrediction> pooled =
        heldOutItems.stream()
            .map(item -> item.mixed(weights.get(item.ofNetwork().fold())))
            .toList();
    List<HeldOutPrediction> all = new ArrayList<>();
    EvaluationResult test =
        job.trainsOnTestSplit() ? job.testOfFolds(pooled) : testEnsemble(weights, all);
    all.addAll(pooled);
    return networks.withTrees(
        IntStream.range(0, folds())
            .mapToObj(fold -> weightedTrees(fold, weights.get(fold)))
            .toList(),
        pooled.isEmpty() ? Optional.empty() : Optional.of(target().evaluate(pooled)),
        test,
        all,
        seconds);
  }

  private List<MemberPredictions> predictWithTrees(Split split) throws IOException {
    Map<Long, HeldOutPrediction> held = heldOut(split);
    List<MemberPredictions> predictions = new ArrayList<>();
    if (!held.isEmpty()) {
      forEachBatch(
          split,
          (first, batch) ->
              predictions.addAll(
                  addTreePredictions(
                      LongStream.range(first, first + batch.items())
                          .mapToObj(held::get)
                          .filter(Objects::nonNull)
                          .toList(),
                      first,
                      batch,
                      fold -> MemberPredictions.STAGES - 1)));
    }
    return predictions;
  }

  /** Tests the mean of all folds' blends, and adds the sampled predictions to {@code kept}. */
  private EvaluationResult testEnsemble(List<BlendWeights> weights, List<HeldOutPrediction> kept)
      throws IOException {
    Map<Long, HeldOutPrediction> sampled = heldOut(Split.TEST);
    Evaluator evaluator = target().newEvaluator();
    forEachBatch(
        Split.TEST,
        (first, batch) -> {
          List<HeldOutPrediction> predictions = predictAllFolds(weights, first, batch);
          FloatBuffer flat = FloatBuffer.allocate(batch.items() * target().outputSize());
          predictions.forEach(prediction -> flat.put(prediction.outputs()));
          evaluator.add(batch, flat.array());
          predictions.stream()
              .filter(prediction -> sampled.containsKey(prediction.index()))
              .forEach(kept::add);
        });
    return evaluator.result();
  }

  private List<HeldOutPrediction> predictAllFolds(
      List<BlendWeights> weights, long first, Batch batch) throws IOException {
    int outputs = target().outputSize();
    List<HeldOutPrediction> ofNetworks = new ArrayList<>();
    for (int fold = 0; fold < folds(); fold++) {
      float[] all = networks.networks().get(fold).predict(batch);
      for (int item = 0; item < batch.items(); item++) {
        float[] own = Arrays.copyOfRange(all, item * outputs, (item + 1) * outputs);
        ofNetworks.add(
            new HeldOutPrediction(
                Split.TEST, first + item, batch.labelOf(item), own, fold, List.of()));
      }
    }
    return addTreePredictions(ofNetworks, first, batch, fold -> weights.get(fold).stage()).stream()
        .map(item -> item.mixed(weights.get(item.ofNetwork().fold())))
        .collect(Collectors.groupingBy(HeldOutPrediction::index, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(HeldOutPrediction::mean)
        .toList();
  }

  private BlendWeights chooseWeights(int fold, List<MemberPredictions> heldOutItems) {
    boolean single = folds() == 1;
    return BlendWeights.of(
        heldOutItems.stream().filter(item -> single || item.ofNetwork().fold() != fold).toList(),
        target(),
        ClassWeights.isBalancingRequested(job.layout(), job.hyperparameters()));
  }

  private BlendedTrees weightedTrees(int fold, BlendWeights foldWeights) {
    TreeEnsemble boosted = trees(fold, TreeKind.BOOSTED);
    TreeEnsemble forest = trees(fold, TreeKind.FOREST);
    return new BlendedTrees(
        Map.of(
            TreeKind.BOOSTED,
            boosted.firstTrees(
                MemberPredictions.counts(boosted)[foldWeights.stage()], foldWeights.boosted()),
            TreeKind.FOREST,
            forest.firstTrees(forest.treeCount(), foldWeights.forest())));
  }

  /** Adds the trees' predictions to the networks' for a batch, sorted by item and then by fold. */
  private List<MemberPredictions> addTreePredictions(
      List<HeldOutPrediction> held, long first, Batch batch, IntUnaryOperator lastStage)
      throws IOException {
    Map<Long, List<HeldOutPrediction>> byPiece =
        held.stream()
            .collect(
                Collectors.groupingBy(
                    prediction ->
                        (prediction.index() - first) / ITEMS_PER_TASK * folds() + prediction.fold(),
                    TreeMap::new,
                    Collectors.toList()));
    List<List<HeldOutPrediction>> pieces = List.copyOf(byPiece.values());
    return ComputeThreads.shared()
        .map(pieces.size(), i -> predictFold(pieces.get(i), first, batch, lastStage))
        .stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(item -> item.ofNetwork().index()))
        .toList();
  }

  private List<MemberPredictions> predictFold(
      List<HeldOutPrediction> held, long first, Batch batch, IntUnaryOperator lastStage) {
    int fold = held.get(0).fold();
    int size = job.layout().itemShape().size();
    int[] starts =
        held.stream().mapToInt(prediction -> (int) (prediction.index() - first) * size).toArray();
    TreeEnsemble boosted = trees(fold, TreeKind.BOOSTED);
    TreeEnsemble forest = trees(fold, TreeKind.FOREST);
    int[] counts = Arrays.copyOf(MemberPredictions.counts(boosted), lastStage.applyAsInt(fold) + 1);
    List<float[][]> ofBoosted = boosted.stagedPredict(batch.features(), starts, counts);
    List<float[][]> ofForest =
        forest.stagedPredict(batch.features(), starts, new int[] {forest.treeCount()});
    return IntStream.range(0, starts.length)
        .mapToObj(i ->
            new MemberPredictions(
                held.get(i),
                target().targetsFor(held.get(i).label()[0]),
                ofBoosted.get(i),
                ofForest.get(i)[0]))
        .toList();
  }

  /** Receives a batch, whose first item has this position in the split. */
  @FunctionalInterface
  private interface BatchConsumer {
    void accept(long first, Batch batch) throws IOException;
  }

  private void forEachBatch(Split split, BatchConsumer receiver) throws IOException {
    Batch batch = networks.network().newBatch(BATCH_SIZE);
    try (BatchLoader stream = job.split(split).inOrder()) {
      for (long first = 0; stream.next(batch); first += batch.items()) {
        receiver.accept(first, batch);
        step.run();
      }
    }
  }

  private Map<Long, HeldOutPrediction> heldOut(Split split) {
    return networks.heldOut().stream()
        .filter(held -> held.split() == split)
        .collect(Collectors.toMap(HeldOutPrediction::index, held -> held));
  }

  private TreeEnsemble trees(int fold, TreeKind kind) {
    return Objects.requireNonNull(grown.get(new TreeTrainer.Job(fold, kind)));
  }

  private int folds() {
    return networks.networks().size();
  }

  private Target target() {
    return job.layout().target();
  }
}
