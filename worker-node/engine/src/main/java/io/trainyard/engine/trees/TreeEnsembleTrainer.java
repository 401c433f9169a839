package io.trainyard.engine.trees;

import io.trainyard.data.item.SplitData;
import io.trainyard.engine.targets.Target;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Grows trees on the calling thread. The same items and seed give the same trees on every computer.
 *
 * @param target classes or one number
 * @param folds how many share the limits of work and size
 * @param balanced whether all classes count the same
 */
public record TreeEnsembleTrainer(int inputs, Target target, int folds, boolean balanced) {
  /**
   * Returns empty if stopped.
   *
   * @param stopped asked after each tree
   */
  public Optional<TreeEnsemble> train(TreeKind kind, SplitData items, long seed, BooleanSupplier stopped)
      throws IOException {
    return FeatureMatrix.of(items, inputs, target, folds, stopped)
        .flatMap(rows -> train(kind, rows, new SplittableRandom(seed), stopped));
  }

  private Optional<TreeEnsemble> train(
      TreeKind kind, FeatureMatrix rows, SplittableRandom random, BooleanSupplier stopped) {
    TreeHyperparameters settings = new TreeHyperparameters(rows.rows(), rows.width(), target.outputSize(), folds);
    TreeHyperparameters.Growth growth = settings.growth(kind, leastLeaf(rows));
    EnsembleMethod ensemble =
        switch (kind) {
          case BOOSTED -> new GradientBoosting(rows, target, balanced);
          case FOREST -> new RandomForest(rows, target, growth.learningRate(), balanced, random);
        };
    BinnedColumn[] columns = rows.binned(growth.maxBins(), stopped).orElse(null);
    if (columns == null) {
      return Optional.empty();
    }
    GradientsAndHessians gradients = new GradientsAndHessians(rows.rows(), target.outputSize());
    TreeBuilder builder = new TreeBuilder(columns, rows.rows(), gradients, growth, random);
    TreeEnsembleWriter trees = new TreeEnsembleWriter(rows, columns, ensemble.initialScores(), ensemble.hasSoftmax());
    for (int tree = 0; tree < settings.treeCount(kind); tree++) {
      TreeNode root = builder.build(ensemble.prepareTree(gradients));
      root.forEachLeaf(leaf -> leaf.values = values(leaf.sums, growth, ensemble));
      ensemble.add(root, columns);
      trees.add(root);
      if (stopped.getAsBoolean()) {
        return Optional.empty();
      }
    }
    return Optional.of(trees.build(inputs));
  }

  /** The logarithm of a mean is too low unless that mean is known to about a half. */
  private double leastLeaf(FeatureMatrix rows) {
    double variance =
        target.deviance().isPresent() ? rows.meanOf(amount -> (amount - 1) * (amount - 1)) : 0;
    return Math.max(2, Math.min(rows.rows() / 20.0, 4 * variance));
  }

  private float[] values(double[] sums, TreeHyperparameters.Growth growth, EnsembleMethod ensemble) {
    float[] values = new float[target.outputSize()];
    for (int i = 0; i < sums.length / 2; i++) {
      values[i] = (float) ensemble.leafValue(sums[2 * i], sums[2 * i + 1], growth);
    }
    if (values.length == 2) {
      values[1] = ensemble.secondClassValue(values[0]);
    }
    return values;
  }
}
