package io.trainyard.engine.trees;

import java.util.HashMap;
import java.util.Map;

/**
 * How many trees grow, and how. Work and size are bounded for all folds together, and never depend
 * on measured time. docs/decisions/0032-trees.md has the reasons for the values.
 */
record TreeSettings(int rows, int width, int outputs, int folds) {
  private static final int FOREST_TREES = 40;
  private static final int FEWEST_ROUNDS = 50;
  private static final int USUAL_ROUNDS = 300;
  private static final int MOST_ROUNDS = 1000;
  private static final int ROWS_OF_ROUND = 10;
  private static final int FEWEST_COLUMNS = 3;
  private static final double RATE = 0.06;
  private static final double HIGHEST_RATE = 0.3;

  /** Cells times outputs times rounds that one core boosts in about half a minute. */
  private static final double MOST_WORK = 4e9;

  /** 4 MB for each kind. */
  private static final int MOST_NUMBERS = 1_000_000;

  /** For the histograms of one job, outside the heap. */
  private static final long HISTOGRAM_BYTES = 128 << 20;

  /** XGBoost holds those of up to 256 nodes and their children at a time, beside its cache. */
  private static final int NODES_AT_ONCE = 512;

  /** So many that even the fewest trees take at most a few times the work, and at most 32 MB. */
  static int mostCells(int outputs, int folds) {
    double affordable = 4 * MOST_WORK / folds / outputs / (FEWEST_ROUNDS + FOREST_TREES);
    return (int) Math.min(8_000_000, affordable);
  }

  int trees(TreeKind kind) {
    double affordable = MOST_WORK / folds / rows / width / outputs;
    return switch (kind) {
      case BOOSTED -> (int) Math.max(FEWEST_ROUNDS, Math.min(wantedRounds(), affordable));
      case FOREST -> FOREST_TREES;
    };
  }

  private int wantedRounds() {
    return Math.max(USUAL_ROUNDS, Math.min(MOST_ROUNDS, rows / ROWS_OF_ROUND));
  }

  Map<String, Object> of(TreeKind kind, long seed) {
    Map<String, Object> settings =
        new HashMap<>(
            switch (kind) {
              case BOOSTED -> boosted();
              case FOREST -> forest();
            });
    // With more threads, the order of sums would depend on their number.
    settings.put("nthread", 1);
    settings.put("seed", seed & Integer.MAX_VALUE);
    settings.put("base_score", 0);
    int ofLeaf = 1 + outputs + Trees.BRANCH_LENGTH;
    long leaves = MOST_NUMBERS / folds / trees(kind) / ofLeaf;
    long nodes = HISTOGRAM_BYTES / (2L * Double.BYTES * width * outputs * bins(kind));
    settings.put("max_bin", bins(kind));
    settings.put("max_cached_hist_node", NODES_AT_ONCE);
    settings.put(
        "max_leaves",
        Math.max(8, nodes < 2 * NODES_AT_ONCE ? Math.min(leaves, nodes / 2) : leaves));
    if (outputs > 1) {
      settings.put("multi_strategy", "multi_output_tree");
    }
    return settings;
  }

  /** Wide tables and many classes get coarser histograms. */
  private int bins(TreeKind kind) {
    int wanted = kind == TreeKind.BOOSTED && rows >= 2000 ? 256 : 64;
    return Math.max(16, Math.min(wanted, 65_536 / width / outputs));
  }

  private Map<String, Object> boosted() {
    Map<String, Object> settings = new HashMap<>();
    settings.put("eta", Math.min(HIGHEST_RATE, RATE * wantedRounds() / trees(TreeKind.BOOSTED)));
    settings.put("max_depth", rows < 1000 ? 4 : rows < 3000 ? 5 : 6);
    settings.put("subsample", 0.7);
    settings.put("colsample_bynode", shareOfColumns(0.25));
    settings.put("lambda", 3);
    settings.put("min_child_weight", outputs > 1 ? 0.3 : 2);
    if (outputs > 1) {
      settings.put("objective", "multi:softprob");
      settings.put("num_class", outputs);
    }
    return settings;
  }

  /** With squared errors from 0, a leaf is the mean of the right outputs of its rows. */
  private Map<String, Object> forest() {
    return Map.of(
        "eta",
        1.0 / FOREST_TREES,
        "max_depth",
        14,
        "subsample",
        0.8,
        "colsample_bynode",
        shareOfColumns(0.5),
        "lambda",
        0.001,
        "min_child_weight",
        2);
  }

  /** Each branch chooses among a random share of the columns; with too few, it splits on noise. */
  private double shareOfColumns(double usual) {
    return Math.min(1, Math.max(usual, (FEWEST_COLUMNS + 0.5) / width));
  }
}
