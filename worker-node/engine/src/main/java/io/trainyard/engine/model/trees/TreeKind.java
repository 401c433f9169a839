package io.trainyard.engine.model.trees;

/** The two kinds of tree ensemble. Blending them helps, because they make different mistakes. */
public enum TreeKind {
  /** Gradient boosting (Friedman, 2001): small trees, each of which corrects the earlier ones. */
  BOOSTED("boosted"),
  /** A random forest (Breiman, 2001): the mean of deep trees. */
  FOREST("forest");

  private final String key;

  TreeKind(String key) {
    this.key = key;
  }

  /** Returns the name that files, jobs and assessments use. */
  public String key() {
    return key;
  }
}
