package io.trainyard.data.idx;

import java.util.Locale;

public enum IdxFileRole {
  TRAIN_IMAGES(0),
  TRAIN_LABELS(1),
  TEST_IMAGES(2),
  TEST_LABELS(3);

  private final int codedValue;

  IdxFileRole(int codedValue) {
    this.codedValue = codedValue;
  }

  public String displayName() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  public boolean isImages() {
    return this == TRAIN_IMAGES || this == TEST_IMAGES;
  }

  /** The role as a value of {@code ReasonCode.INVALID_IDX_FILE}. */
  int codedValue() {
    return codedValue;
  }
}
