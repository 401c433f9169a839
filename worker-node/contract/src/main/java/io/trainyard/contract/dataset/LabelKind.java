package io.trainyard.contract.dataset;

import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.error.ReasonCode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The kinds of thing that a model can predict. */
public enum LabelKind {
  CLASSES(2, ReasonCode.SETTING_NEEDS_NUMBER),
  NUMBER(1, ReasonCode.SETTING_NEEDS_CLASSES),
  TAGS(1, ReasonCode.SETTING_NOT_WITH_TAGS),
  BOXES(1, ReasonCode.SETTING_NOT_WITH_BOXES);

  private final int minClasses;
  private final ReasonCode settingRefusal;

  LabelKind(int minClasses, ReasonCode settingRefusal) {
    this.minClasses = minClasses;
    this.settingRefusal = settingRefusal;
  }

  /** What data with this preparation predicts. Data without one has classes. */
  public static LabelKind of(@Nullable Preparation preparation) {
    if (BoxLabel.of(preparation) != null) {
      return BOXES;
    }
    if (TagLabel.of(preparation) != null) {
      return TAGS;
    }
    return NumberLabel.of(preparation) == null ? CLASSES : NUMBER;
  }

  /** Whether labels name classes or tags, which can be counted, filtered and renamed. */
  public boolean hasClasses() {
    return switch (this) {
      case CLASSES, TAGS, BOXES -> true;
      case NUMBER -> false;
    };
  }

  /** Whether a label is a single value, as trees need it. */
  public boolean isOneValue() {
    return switch (this) {
      case CLASSES, NUMBER -> true;
      case TAGS, BOXES -> false;
    };
  }

  /** Whether each item has exactly one class, so that classes divide the items. */
  public boolean isOneClass() {
    return hasClasses() && isOneValue();
  }

  /** Whether a label is a list of classes, which may be empty. */
  public boolean isList() {
    return this == TAGS;
  }

  /** Whether labels say where in a picture something is, so pictures must keep their geometry. */
  public boolean hasBoxes() {
    return this == BOXES;
  }

  /** The fewest classes from which a model can learn. A number counts as one class. */
  public int minClasses() {
    return minClasses;
  }

  /** The reason to refuse a hyperparameter that does not apply to this kind. */
  public ReasonCode settingRefusal() {
    return settingRefusal;
  }

  /** The value of the option {@code predict}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Reads the field {@code predict} of a run, which leaves out the usual kind. */
  public static LabelKind orClasses(@Nullable LabelKind stated) {
    return stated == null ? CLASSES : stated;
  }

  /** The value for the field {@code predict} of a run. */
  public static @Nullable LabelKind unlessClasses(@Nullable LabelKind kind) {
    return kind == CLASSES ? null : kind;
  }
}
