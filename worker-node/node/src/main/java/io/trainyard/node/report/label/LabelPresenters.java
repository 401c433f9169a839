package io.trainyard.node.report.label;

import io.trainyard.contract.dataset.LabelKind;

/** Lists the kinds of label. Nothing else in the report asks which kind it has. */
public final class LabelPresenters {
  private LabelPresenters() {}

  public static LabelPresenter of(LabelKind kind) {
    return switch (kind) {
      case CLASSES -> new ClassPresenter();
      case NUMBER -> new NumberPresenter();
      case TAGS -> new TagPresenter();
      case BOXES -> new BoxPresenter();
    };
  }
}
