package io.trainyard.engine.extension.trees.blend;

import io.trainyard.engine.targets.Target;
import io.trainyard.engine.targets.TweedieLoss;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The number of boosted trees and the weights with which they and the forest are blended with a
 * network, which gets the rest of the weight. A grid search minimises the squared error or the
 * Tweedie deviance on held-out items.
 *
 * @param stage the stage of the boosted trees, see {@link MemberPredictions#counts}
 */
record BlendWeights(int stage, float boosted, float forest) {
  private static final int GRID_STEPS = 12;

  /**
   * The penalty for unequal weights, as the error of this many items. With a few hundred items, the
   * weights thus move only if one member is clearly better.
   */
  private static final double PENALTY_ITEMS = 40;

  /**
   * Chooses the stage by the boosted trees alone, and then the weights. Without items, all trees
   * are kept and the weights are equal.
   *
   * @param balanced whether the errors of all classes count the same
   */
  static BlendWeights of(List<MemberPredictions> items, Target target, boolean balanced) {
    double[] itemWeights = itemWeights(items, balanced);
    int last = MemberPredictions.STAGES - 1;
    int stage =
        IntStream.rangeClosed(0, last)
            .mapToObj(back -> new BlendWeights(last - back, 1, 0))
            .min(
                Comparator.comparingDouble(
                    alone -> alone.errorsAtStage(items, target, itemWeights).applyAsDouble(alone)))
            .orElseThrow()
            .stage;
    BlendWeights equal = new BlendWeights(stage, 1f / 3, 1f / 3);
    ToDoubleFunction<BlendWeights> error = equal.errorsAtStage(items, target, itemWeights);
    // This is Kish's effective sample size, which a rare class keeps small.
    double effectiveItems =
        Math.pow(DoubleStream.of(itemWeights).sum(), 2)
            / DoubleStream.of(itemWeights).map(count -> count * count).sum();
    double penalty =
        items.isEmpty() ? 1 : PENALTY_ITEMS * error.applyAsDouble(equal) / effectiveItems;
    return IntStream.rangeClosed(0, GRID_STEPS)
        .boxed()
        .flatMap(boosted ->
            IntStream.rangeClosed(0, GRID_STEPS - boosted)
                .mapToObj(forest ->
                    new BlendWeights(
                        stage, (float) boosted / GRID_STEPS, (float) forest / GRID_STEPS)))
        .min(
            Comparator.comparingDouble(
                choice -> error.applyAsDouble(choice) + penalty * choice.inequality()))
        .orElseThrow();
  }

  private static double[] itemWeights(List<MemberPredictions> items, boolean balanced) {
    Function<MemberPredictions, Double> label = item -> balanced ? item.ofNetwork().label()[0] : 0;
    Map<Double, Long> sizes =
        items.stream().collect(Collectors.groupingBy(label, Collectors.counting()));
    return items.stream()
        .mapToDouble(item -> (double) items.size() / sizes.getOrDefault(label.apply(item), 1L))
        .toArray();
  }

  /** Returns the three weights in the order of {@link MemberPredictions#at}. */
  float[] weights() {
    return new float[] {Math.max(0, 1 - boosted - forest), boosted, forest};
  }

  /** Returns the error as a function of the weights, at this stage of the boosted trees. */
  private ToDoubleFunction<BlendWeights> errorsAtStage(
      List<MemberPredictions> items, Target target, double[] itemWeights) {
    TweedieLoss deviance = target.deviance().orElse(null);
    if (deviance != null) {
      return choice ->
          items.stream()
              .mapToDouble(item -> deviance.loss(item.mixed(choice).outputs()[0], item.target()[0]))
              .sum();
    }
    double[][] products = products(items, itemWeights);
    return choice -> choice.error(products);
  }

  /** Returns the Gram matrix G of the members' errors. Weights w have the squared error w'Gw. */
  private double[][] products(List<MemberPredictions> items, double[] itemWeights) {
    double[][] products = new double[3][3];
    for (int at = 0; at < itemWeights.length; at++) {
      MemberPredictions item = items.get(at);
      List<float[]> members = item.at(stage);
      for (int pair = 0; pair < 9; pair++) {
        float[] first = members.get(pair / 3);
        float[] second = members.get(pair % 3);
        for (int i = 0; i < first.length; i++) {
          products[pair / 3][pair % 3] +=
              (first[i] - item.target()[i]) * (second[i] - item.target()[i]) * itemWeights[at];
        }
      }
    }
    return products;
  }

  private double error(double[][] products) {
    float[] weights = weights();
    return IntStream.range(0, 9)
        .mapToDouble(pair -> products[pair / 3][pair % 3] * weights[pair / 3] * weights[pair % 3])
        .sum();
  }

  private double inequality() {
    float[] weights = weights();
    return IntStream.range(0, 3).mapToDouble(i -> Math.pow(weights[i] - 1.0 / 3, 2)).sum();
  }
}
