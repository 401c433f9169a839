package io.trainyard.data.idx;

public enum IdxFileRole {
  TRAIN_IMAGES("train images", true, 0),
  TRAIN_LABELS("train labels", false, 1),
  TEST_IMAGES("test images", true, 2),
  TEST_LABELS("test labels", false, 3);

  private final String displayName;
  private final boolean images;
  private final int codedValue;

  IdxFileRole(String displayName, boolean images, int codedValue) {
    this.displayName = displayName;
    this.images = images;
    this.codedValue = codedValue;
  }

  public String displayName() {
    return displayName;
  }

  public boolean isImages() {
    return images;
  }

  /** The role as a value of {@code ReasonCode.INVALID_IDX_FILE}. */
  int codedValue() {
    return codedValue;
  }
}
