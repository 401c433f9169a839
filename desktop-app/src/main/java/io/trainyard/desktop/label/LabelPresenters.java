package io.trainyard.desktop.label;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the kinds of label. Nothing else in the window asks which kind it has. */
public final class LabelPresenters {
  /** What any label can be read as, without an option. */
  public static final LabelKind USUAL = LabelKind.CLASSES;

  private LabelPresenters() {}

  public static LabelPresenter of(LabelKind kind) {
    return switch (kind) {
      case CLASSES -> new ClassPresenter();
      case NUMBER -> new NumberPresenter();
      case TAGS -> new TagPresenter();
      case BOXES -> new BoxPresenter();
    };
  }

  public static LabelPresenter of(LabelType label) {
    return of(label.kind());
  }

  public static LabelPresenter of(ItemPrediction answer) {
    return of(LabelType.kindOf(answer));
  }

  /** The kind that a note of an import suggests for the label, if any. */
  public static Optional<LabelKind> proposedBy(ImportNote note) {
    return Stream.of(LabelKind.values()).filter(kind -> of(kind).isProposedBy(note)).findFirst();
  }
}
