package io.trainyard.engine.extension.trees;

import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.model.trees.TreeKind;

/**
 * Derives the hyperparameters of the trees from the size of the data. Work and model size are
 * limited for all folds together, and never depend on measured time. docs/decisions/0032-trees.md
 * has the reasons for the values.
 */
record TreeHyperparameters(int rows, int width, int outputs, int folds) {
  private static final int FOREST_TREES = 40;
  private static final int MIN_ROUNDS = 50;
  private static final int USUAL_ROUNDS = 300;
  private static final int MAX_ROUNDS = 1000;
  private static final int ROWS_PER_ROUND = 10;
  private static final int MIN_COLUMNS = 3;
  private static final double LEARNING_RATE = 0.06;
  private static final double MAX_LEARNING_RATE = 0.3;

  /** The product of cells, outputs and boosting rounds that takes one core about half a minute. */
  private static final double MAX_WORK = 4e9;

  /** Each kind of trees takes at most 4 MB in a model. */
  private static final int MAX_FLOATS = 1_000_000;

  /**
   * The hyperparameters of a single tree, mostly under LightGBM's names.
   *
   * @param learningRate multiplies the values of the leaves
   * @param baggingFraction the fraction of the rows that each tree samples
   * @param featuresPerSplit the number of random columns among which each split chooses
   * @param lambdaL2 is added to the hessian of a leaf, which shrinks the values of small leaves
   * @param minSumHessian the smallest sum of hessians in a leaf, averaged over the outputs
   */
  record Growth(
      double learningRate,
      int maxDepth,
      int maxLeaves,
      double baggingFraction,
      int featuresPerSplit,
      int maxBins,
      double lambdaL2,
      double minSumHessian) {}

  /**
   * Returns the largest size of the feature matrix. It takes at most 32 MB, and keeps the smallest
   * ensembles within a few times the limit on work.
   */
  static int maxCells(int outputs, int folds) {
    double affordable = 4 * MAX_WORK / folds / outputs / (MIN_ROUNDS + FOREST_TREES);
    return (int) Math.min(8_000_000, affordable);
  }

  int treeCount(TreeKind kind) {
    double affordable = MAX_WORK / folds / rows / width / outputs;
    return switch (kind) {
      case BOOSTED -> (int) Math.max(MIN_ROUNDS, Math.min(wantedRounds(), affordable));
      case FOREST -> FOREST_TREES;
    };
  }

  private int wantedRounds() {
    return Math.max(USUAL_ROUNDS, Math.min(MAX_ROUNDS, rows / ROWS_PER_ROUND));
  }

  Growth growth(TreeKind kind, double minRowsPerLeaf) {
    int floatsPerLeaf = 1 + outputs + TreeEnsemble.BRANCH_LENGTH;
    int maxLeaves = Math.max(8, MAX_FLOATS / folds / treeCount(kind) / floatsPerLeaf);
    return switch (kind) {
      case BOOSTED ->
          new Growth(
              Math.min(MAX_LEARNING_RATE, LEARNING_RATE * wantedRounds() / treeCount(kind)),
              /* maxDepth= */ rows < 1000 ? 4 : rows < 3000 ? 5 : 6,
              maxLeaves,
              /* baggingFraction= */ 0.7,
              featuresPerSplit(0.25),
              maxBins(kind),
              /* lambdaL2= */ 3,
              /* minSumHessian= */ outputs > 1 ? 0.3 : minRowsPerLeaf);
      case FOREST ->
          new Growth(
              1.0 / FOREST_TREES,
              /* maxDepth= */ 14,
              maxLeaves,
              /* baggingFraction= */ 0.8,
              featuresPerSplit(0.5),
              maxBins(kind),
              /* lambdaL2= */ 0.001,
              /* minSumHessian= */ minRowsPerLeaf);
    };
  }

  /** Wide tables and many classes get coarser histograms. */
  private int maxBins(TreeKind kind) {
    int wanted = kind == TreeKind.BOOSTED && rows >= 2000 ? 256 : 64;
    return Math.max(16, Math.min(wanted, 65_536 / width / outputs));
  }

  /** Keeps a minimum, because with too few candidate columns a node splits on noise. */
  private int featuresPerSplit(double fraction) {
    return Math.max(MIN_COLUMNS, (int) (fraction * width));
  }
}
