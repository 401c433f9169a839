package io.trainyard.node.report.label;

import io.trainyard.contract.internal.text.FigureColumn;
import java.util.List;

final class TagPresenter implements LabelPresenter {
  @Override
  public String score() {
    return "F1";
  }

  @Override
  public String worsening() {
    return "the F1 falls";
  }

  @Override
  public String heading() {
    return "Tag";
  }

  @Override
  public List<FigureColumn> figures() {
    return List.of(
        FigureColumn.ITEMS,
        FigureColumn.PRECISION,
        FigureColumn.RECALL,
        FigureColumn.CONFIDENCE,
        FigureColumn.THRESHOLD);
  }

  @Override
  public String figuresNote() {
    return "Confidence: the mean probability of these predictions, which should be near the precision."
        + " Threshold: the lowest probability at which the tag is predicted.";
  }
}
