package io.trainyard.engine.train.blend;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemStream;
import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.Evaluator;
import io.trainyard.engine.targets.HeldOutAnswer;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.ClassWeights;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.trees.AddedTrees;
import io.trainyard.engine.trees.TreeKind;
import io.trainyard.engine.trees.Trees;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Joins grown trees with the networks of a finished training, and answers the held-out items again.
 * The {@link MemberChoice} of a fold rests on the items of the other folds, and that of a single
 * network on the validation items, so the verdict is never measured on the items that chose.
 *
 * @param step called after each batch; it may throw to stop
 */
public record TreeBlend(
    TrainingJob job,
    TrainingOutcome.Finished networks,
    Map<TreeLearner.Job, Trees> grown,
    Runnable step) {
  private static final int BATCH = 128;

  /** Takes the seconds in which the trees grew. */
  public TrainingOutcome.Finished finish(double seconds) throws IOException {
    List<MemberAnswers> unlearned = new ArrayList<>();
    for (Split split : Split.values()) {
      if (!job.isApart(split)) {
        unlearned.addAll(answerAgain(split));
      }
    }
    List<MemberChoice> choices =
        ComputeThreads.shared().map(folds(), fold -> choice(fold, unlearned));
    List<HeldOutAnswer> pooled =
        unlearned.stream().map(item -> item.mixed(choices.get(item.ofNetwork().fold()))).toList();
    List<HeldOutAnswer> all = new ArrayList<>();
    EvaluationResult test = job.learnsTest() ? job.testOfFolds(pooled) : testApart(choices, all);
    all.addAll(pooled);
    return networks.withTrees(
        IntStream.range(0, folds()).mapToObj(fold -> chosen(fold, choices.get(fold))).toList(),
        pooled.isEmpty() ? Optional.empty() : Optional.of(target().evaluate(pooled)),
        test,
        all,
        seconds);
  }

  private List<MemberAnswers> answerAgain(Split split) throws IOException {
    Map<Long, HeldOutAnswer> held = heldOut(split);
    List<MemberAnswers> answers = new ArrayList<>();
    if (!held.isEmpty()) {
      scan(
          split,
          (first, batch) ->
              ComputeThreads.shared()
                  .map(
                      batch.items(),
                      i -> Optional.ofNullable(held.get(first + i)).map(one -> of(one, batch, i)))
                  .forEach(found -> found.ifPresent(answers::add)));
    }
    return answers;
  }

  /** Adds the answers for those items to a list that the networks have kept theirs for. */
  private EvaluationResult testApart(List<MemberChoice> choices, List<HeldOutAnswer> kept)
      throws IOException {
    Map<Long, HeldOutAnswer> sampled = heldOut(Split.TEST);
    Evaluator evaluator = target().newEvaluator();
    scan(
        Split.TEST,
        (first, batch) -> {
          List<float[]> ofNetworks =
              networks.networks().stream().map(network -> network.predict(batch)).toList();
          List<HeldOutAnswer> answers =
              ComputeThreads.shared()
                  .map(batch.items(), i -> ofAllFolds(choices, ofNetworks, first, batch, i));
          FloatBuffer flat = FloatBuffer.allocate(batch.items() * target().outputs());
          answers.forEach(one -> flat.put(one.answer()));
          evaluator.add(batch, flat.array());
          answers.stream().filter(one -> sampled.containsKey(one.index())).forEach(kept::add);
        });
    return evaluator.result();
  }

  private HeldOutAnswer ofAllFolds(
      List<MemberChoice> choices, List<float[]> ofNetworks, long first, Batch batch, int item) {
    int outputs = target().outputs();
    List<HeldOutAnswer> each = new ArrayList<>();
    for (int fold = 0; fold < folds(); fold++) {
      float[] own = Arrays.copyOfRange(ofNetworks.get(fold), item * outputs, (item + 1) * outputs);
      HeldOutAnswer held =
          new HeldOutAnswer(Split.TEST, first + item, batch.labelOf(item), own, fold);
      each.add(of(held, batch, item).mixed(choices.get(fold)));
    }
    return HeldOutAnswer.mean(each);
  }

  private MemberChoice choice(int fold, List<MemberAnswers> unlearned) {
    boolean single = folds() == 1;
    return MemberChoice.of(
        unlearned.stream().filter(item -> single || item.ofNetwork().fold() != fold).toList(),
        ClassWeights.isBalanced(job.layout(), job.hyperparameters()));
  }

  private AddedTrees chosen(int fold, MemberChoice choice) {
    Trees boosted = trees(fold, TreeKind.BOOSTED);
    Trees forest = trees(fold, TreeKind.FOREST);
    return new AddedTrees(
        Map.of(
            TreeKind.BOOSTED,
            boosted.first(MemberAnswers.counts(boosted)[choice.stage()], choice.boosted()),
            TreeKind.FOREST,
            forest.first(forest.count(), choice.forest())));
  }

  private MemberAnswers of(HeldOutAnswer held, Batch batch, int item) {
    int from = item * job.layout().itemShape().size();
    Trees boosted = trees(held.fold(), TreeKind.BOOSTED);
    return new MemberAnswers(
        held,
        target().perfectAnswer(held.label()[0]),
        boosted.answers(batch.features(), from, MemberAnswers.counts(boosted)),
        trees(held.fold(), TreeKind.FOREST).answer(batch.features(), from));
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

  private Map<Long, HeldOutAnswer> heldOut(Split split) {
    return networks.heldOut().stream()
        .filter(held -> held.split() == split)
        .collect(Collectors.toMap(HeldOutAnswer::index, held -> held));
  }

  private Trees trees(int fold, TreeKind kind) {
    return Objects.requireNonNull(grown.get(new TreeLearner.Job(fold, kind)));
  }

  private int folds() {
    return networks.networks().size();
  }

  private Target target() {
    return job.layout().target();
  }
}
