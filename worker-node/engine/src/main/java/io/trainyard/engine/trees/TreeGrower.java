package io.trainyard.engine.trees;

import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.vectors.Vectors;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Grows trees on the calling thread. The same items and seed give the same trees.
 *
 * @param folds how many share the limits of work and size
 * @param balanced whether all classes count the same
 */
public record TreeGrower(int inputs, Target target, int folds, boolean balanced) {
  /** A tiny class is repeated, or it would leave the trees hardly any rows of the others. */
  private static final int FEWEST_DRAWN = 30;

  /**
   * Returns empty if stopped.
   *
   * @param stopped asked after each tree
   */
  public Optional<Trees> grow(TreeKind kind, SplitData items, long seed, BooleanSupplier stopped)
      throws IOException {
    TreeRows rows = TreeRows.of(items, inputs, target, folds, stopped).orElse(null);
    if (rows == null) {
      return Optional.empty();
    }
    TreeSettings settings = new TreeSettings(rows.rows(), rows.width(), target.outputs(), folds);
    try (XgBoost library = new XgBoost(rows.cells(), rows.rows())) {
      return switch (kind) {
        case BOOSTED -> boost(library, rows, settings, seed, stopped);
        case FOREST -> forest(library, rows, settings, seed, stopped);
      };
    }
  }

  private Optional<Trees> boost(
      XgBoost library, TreeRows rows, TreeSettings settings, long seed, BooleanSupplier stopped)
      throws IOException {
    boolean classes = target.classes() > 0;
    float[] start = classes ? logShares(rows) : new float[target.outputs()];
    library.set("label", classes ? classesOf(rows) : rows.wanted());
    library.set("base_margin", repeated(start, rows.rows()));
    // Without their start, the trees answer as if all classes were equally frequent. Weights would
    // make them memorise the few rare rows.
    TreesBuilder trees =
        new TreesBuilder(rows, balanced ? new float[start.length] : start, classes);
    try (XgBoost.Booster booster = library.booster(settings.of(TreeKind.BOOSTED, seed))) {
      for (int round = 0; round < settings.trees(TreeKind.BOOSTED); round++) {
        booster.grow();
        if (stopped.getAsBoolean()) {
          return Optional.empty();
        }
      }
      trees.add(booster.json());
    }
    return Optional.of(trees.build(inputs));
  }

  /** Each tree has a booster of its own, because XGBoost cannot be stopped within a forest. */
  private Optional<Trees> forest(
      XgBoost library, TreeRows rows, TreeSettings settings, long seed, BooleanSupplier stopped)
      throws IOException {
    library.set("label", rows.wanted());
    TreesBuilder trees = new TreesBuilder(rows, new float[target.outputs()], false);
    for (int tree = 0; tree < settings.trees(TreeKind.FOREST); tree++) {
      if (balanced) {
        library.set("weight", balancedSample(rows, SeedMixer.mix(~seed, tree)));
      }
      try (XgBoost.Booster booster =
          library.booster(settings.of(TreeKind.FOREST, SeedMixer.mix(seed, tree)))) {
        booster.grow();
        trees.add(booster.json());
      }
      if (stopped.getAsBoolean()) {
        return Optional.empty();
      }
    }
    return Optional.of(trees.build(inputs));
  }

  private float[] classesOf(TreeRows rows) {
    float[] classes = new float[rows.rows()];
    for (int row = 0; row < classes.length; row++) {
      classes[row] = Vectors.argMax(rows.wanted(), row * target.outputs(), target.outputs());
    }
    return classes;
  }

  private int[] rowsOfClasses(TreeRows rows) {
    int[] counts = new int[target.classes()];
    for (float label : classesOf(rows)) {
      counts[(int) label]++;
    }
    return counts;
  }

  private float[] logShares(TreeRows rows) {
    int[] counts = rowsOfClasses(rows);
    float[] logs = new float[counts.length];
    for (int i = 0; i < logs.length; i++) {
      logs[i] = (float) StrictMath.log((counts[i] + 0.5) / rows.rows());
    }
    return logs;
  }

  /**
   * A balanced random forest (Chen, Liaw and Breiman, 2004): each tree gets about as many rows of
   * each class. Weights alone would not act, because deep trees have pure leaves.
   */
  private float[] balancedSample(TreeRows rows, long seed) {
    int[] counts = rowsOfClasses(rows);
    int smallest = Arrays.stream(counts).filter(count -> count > 0).min().orElseThrow();
    float each = Math.max(FEWEST_DRAWN, smallest);
    SplittableRandom random = new SplittableRandom(seed);
    float[] weights = classesOf(rows);
    for (int row = 0; row < weights.length; row++) {
      float share = each / counts[(int) weights[row]];
      weights[row] = random.nextDouble() < share ? Math.max(1, share) : 0;
    }
    return weights;
  }

  private static float[] repeated(float[] values, int times) {
    float[] all = new float[values.length * times];
    for (int i = 0; i < all.length; i++) {
      all[i] = values[i % values.length];
    }
    return all;
  }
}
