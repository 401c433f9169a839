package io.trainyard.engine.trees;

/** The two ways to grow trees, which make different mistakes. */
public enum TreeKind {
  /** Small trees, each of which corrects those before it (Friedman, 2001). */
  BOOSTED("boosted"),
  /** A random forest (Breiman, 2001): the mean of deep trees. */
  FOREST("forest");

  private final String key;

  TreeKind(String key) {
    this.key = key;
  }

  /** The name in files, jobs and assessments. */
  public String key() {
    return key;
  }
}
