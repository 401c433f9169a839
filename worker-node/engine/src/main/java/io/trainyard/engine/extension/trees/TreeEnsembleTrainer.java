package io.trainyard.engine.extension.trees;

import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.model.trees.TreeKind;
import io.trainyard.engine.targets.Target;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Trains gradient-boosted trees or a random forest on the calling thread. The same items and seed
 * give the same trees on every computer.
 *
 * @param target a classification or a regression
 * @param folds the number of folds that share the limits on work and size
 * @param balanced whether all classes count equally
 */
public record TreeEnsembleTrainer(int inputSize, Target target, int folds, boolean balanced) {
  /**
   * Returns the trees, or empty if the training was stopped.
   *
   * @param stopped is asked after each tree
   */
  public Optional<TreeEnsemble> train(
      TreeKind kind, SplitData items, long seed, BooleanSupplier stopped) throws IOException {
    return FeatureMatrix.of(items, inputSize, target, folds, stopped)
        .flatMap(matrix -> train(kind, matrix, new SplittableRandom(seed), stopped));
  }

  private Optional<TreeEnsemble> train(
      TreeKind kind, FeatureMatrix matrix, SplittableRandom random, BooleanSupplier stopped) {
    TreeHyperparameters hyperparameters =
        new TreeHyperparameters(matrix.rows(), matrix.width(), target.outputSize(), folds);
    TreeHyperparameters.Growth growth = hyperparameters.growth(kind, minRowsPerLeaf(matrix));
    EnsembleMethod method =
        switch (kind) {
          case BOOSTED -> new GradientBoosting(matrix, target, balanced);
          case FOREST -> new RandomForest(matrix, target, growth.learningRate(), balanced, random);
        };
    BinnedColumn[] columns = matrix.binned(growth.maxBins(), stopped).orElse(null);
    if (columns == null) {
      return Optional.empty();
    }
    GradientsAndHessians gradients = new GradientsAndHessians(matrix.rows(), target.outputSize());
    TreeBuilder builder = new TreeBuilder(columns, matrix.rows(), gradients, growth, random);
    TreeEnsembleWriter writer =
        new TreeEnsembleWriter(matrix, columns, method.initialScores(), method.hasSoftmax());
    for (int tree = 0; tree < hyperparameters.treeCount(kind); tree++) {
      TreeNode root = builder.build(method.prepareTree(gradients));
      root.forEachLeaf(leaf -> leaf.values = leafValues(leaf.sums, growth, method));
      method.add(root, columns);
      writer.add(root);
      if (stopped.getAsBoolean()) {
        return Optional.empty();
      }
    }
    return Optional.of(writer.build(inputSize));
  }

  /**
   * With a log link, leaves need more rows, because the logarithm of a mean is biased low unless
   * the mean's relative standard error is at most about one half.
   */
  private double minRowsPerLeaf(FeatureMatrix matrix) {
    double variance =
        target.deviance().isPresent() ? matrix.meanOf(amount -> (amount - 1) * (amount - 1)) : 0;
    return Math.max(2, Math.min(matrix.rows() / 20.0, 4 * variance));
  }

  private float[] leafValues(
      double[] sums, TreeHyperparameters.Growth growth, EnsembleMethod method) {
    float[] values = new float[target.outputSize()];
    for (int i = 0; i < sums.length / 2; i++) {
      values[i] = (float) method.leafValue(sums[2 * i], sums[2 * i + 1], growth);
    }
    if (values.length == 2) {
      values[1] = method.secondClassValue(values[0]);
    }
    return values;
  }
}
