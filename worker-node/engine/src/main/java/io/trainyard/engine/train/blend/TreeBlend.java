package io.trainyard.engine.train.blend;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemStream;
import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.ClassWeights;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.trees.BlendedTrees;
import io.trainyard.engine.trees.TreeKind;
import io.trainyard.engine.trees.TreeEnsemble;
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
 * Joins grown trees with the networks of a finished training, and answers the held-out items again.
 * The {@link BlendWeights} of a fold rests on the items of the other folds, and that of a single
 * network on the validation items, so the verdict is never measured on the items that chose.
 *
 * @param step called after each batch; it may throw to stop
 */
public record TreeBlend(
    TrainingJob job,
    TrainingOutcome.Finished networks,
    Map<TreeTrainer.Job, TreeEnsemble> grown,
    Runnable step) {
  private static final int BATCH = 256;

  /** The items that one thread answers at a time. */
  private static final int PIECE = 64;

  /** Takes the seconds in which the trees grew. */
  public TrainingOutcome.Finished finish(double seconds) throws IOException {
    List<MemberPredictions> unlearned = new ArrayList<>();
    for (Split split : Split.values()) {
      if (!job.isUnseenByAllNetworks(split)) {
        unlearned.addAll(answerAgain(split));
      }
    }
    List<BlendWeights> choices =
        ComputeThreads.shared().map(folds(), fold -> choice(fold, unlearned));
    List<HeldOutPrediction> pooled =
        unlearned.stream().map(item -> item.mixed(choices.get(item.ofNetwork().fold()))).toList();
    List<HeldOutPrediction> all = new ArrayList<>();
    EvaluationResult test =
        job.trainsOnTestSplit() ? job.testOfFolds(pooled) : testApart(choices, all);
    all.addAll(pooled);
    return networks.withTrees(
        IntStream.range(0, folds()).mapToObj(fold -> chosen(fold, choices.get(fold))).toList(),
        pooled.isEmpty() ? Optional.empty() : Optional.of(target().evaluate(pooled)),
        test,
        all,
        seconds);
  }

  private List<MemberPredictions> answerAgain(Split split) throws IOException {
    Map<Long, HeldOutPrediction> held = heldOut(split);
    List<MemberPredictions> answers = new ArrayList<>();
    if (!held.isEmpty()) {
      scan(
          split,
          (first, batch) ->
              answers.addAll(
                  of(
                      LongStream.range(first, first + batch.items())
                          .mapToObj(held::get)
                          .filter(Objects::nonNull)
                          .toList(),
                      first,
                      batch,
                      fold -> MemberPredictions.STAGES - 1)));
    }
    return answers;
  }

  /** Adds the answers for those items to a list that the networks have kept theirs for. */
  private EvaluationResult testApart(List<BlendWeights> choices, List<HeldOutPrediction> kept)
      throws IOException {
    Map<Long, HeldOutPrediction> sampled = heldOut(Split.TEST);
    Evaluator evaluator = target().newEvaluator();
    scan(
        Split.TEST,
        (first, batch) -> {
          List<HeldOutPrediction> answers = ofAllFolds(choices, first, batch);
          FloatBuffer flat = FloatBuffer.allocate(batch.items() * target().outputs());
          answers.forEach(answer -> flat.put(answer.answer()));
          evaluator.add(batch, flat.array());
          answers.stream().filter(answer -> sampled.containsKey(answer.index())).forEach(kept::add);
        });
    return evaluator.result();
  }

  private List<HeldOutPrediction> ofAllFolds(List<BlendWeights> choices, long first, Batch batch)
      throws IOException {
    int outputs = target().outputs();
    List<HeldOutPrediction> ofNetworks = new ArrayList<>();
    for (int fold = 0; fold < folds(); fold++) {
      float[] all = networks.networks().get(fold).predict(batch);
      for (int item = 0; item < batch.items(); item++) {
        float[] own = Arrays.copyOfRange(all, item * outputs, (item + 1) * outputs);
        ofNetworks.add(new HeldOutPrediction(Split.TEST, first + item, batch.labelOf(item), own, fold));
      }
    }
    return of(ofNetworks, first, batch, fold -> choices.get(fold).stage()).stream()
        .map(item -> item.mixed(choices.get(item.ofNetwork().fold())))
        .collect(Collectors.groupingBy(HeldOutPrediction::index, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(HeldOutPrediction::mean)
        .toList();
  }

  private BlendWeights choice(int fold, List<MemberPredictions> unlearned) {
    boolean single = folds() == 1;
    return BlendWeights.of(
        unlearned.stream().filter(item -> single || item.ofNetwork().fold() != fold).toList(),
        target(),
        ClassWeights.isBalanced(job.layout(), job.hyperparameters()));
  }

  private BlendedTrees chosen(int fold, BlendWeights choice) {
    TreeEnsemble boosted = trees(fold, TreeKind.BOOSTED);
    TreeEnsemble forest = trees(fold, TreeKind.FOREST);
    return new BlendedTrees(
        Map.of(
            TreeKind.BOOSTED,
            boosted.first(MemberPredictions.counts(boosted)[choice.stage()], choice.boosted()),
            TreeKind.FOREST,
            forest.first(forest.count(), choice.forest())));
  }

  /** Adds the trees' answers to those for items of a batch; sorted by item, and then by fold. */
  private List<MemberPredictions> of(
      List<HeldOutPrediction> held, long first, Batch batch, IntUnaryOperator lastStage)
      throws IOException {
    Map<Long, List<HeldOutPrediction>> byPiece =
        held.stream()
            .collect(
                Collectors.groupingBy(
                    answer -> (answer.index() - first) / PIECE * folds() + answer.fold(),
                    TreeMap::new,
                    Collectors.toList()));
    List<List<HeldOutPrediction>> pieces = List.copyOf(byPiece.values());
    return ComputeThreads.shared()
        .map(pieces.size(), i -> ofOneFold(pieces.get(i), first, batch, lastStage))
        .stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(item -> item.ofNetwork().index()))
        .toList();
  }

  private List<MemberPredictions> ofOneFold(
      List<HeldOutPrediction> held, long first, Batch batch, IntUnaryOperator lastStage) {
    int fold = held.get(0).fold();
    int size = job.layout().itemShape().size();
    int[] starts =
        held.stream().mapToInt(answer -> (int) (answer.index() - first) * size).toArray();
    TreeEnsemble boosted = trees(fold, TreeKind.BOOSTED);
    TreeEnsemble forest = trees(fold, TreeKind.FOREST);
    int[] counts = Arrays.copyOf(MemberPredictions.counts(boosted), lastStage.applyAsInt(fold) + 1);
    List<float[][]> ofBoosted = boosted.answers(batch.features(), starts, counts);
    List<float[][]> ofForest = forest.answers(batch.features(), starts, new int[] {forest.count()});
    return IntStream.range(0, starts.length)
        .mapToObj(
            i ->
                new MemberPredictions(
                    held.get(i),
                    target().perfectAnswer(held.get(i).label()[0]),
                    ofBoosted.get(i),
                    ofForest.get(i)[0]))
        .toList();
  }

  /** Receives a batch, whose first item has this position in the split. */
  @FunctionalInterface
  private interface Batches {
    void accept(long first, Batch batch) throws IOException;
  }

  private void scan(Split split, Batches receiver) throws IOException {
    Batch batch = networks.network().newBatch(BATCH);
    try (ItemStream stream = job.split(split).inOrder()) {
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
