package io.trainyard.node.report.label;

import io.trainyard.contract.internal.text.FigureColumn;
import java.util.List;

final class BoxPresenter implements LabelPresenter {
  @Override
  public String score() {
    return "mAP50";
  }

  @Override
  public String worsening() {
    return "the mAP50 falls";
  }

  /** Guessing finds no objects. */
  @Override
  public boolean showsBaseline() {
    return false;
  }

  @Override
  public List<FigureColumn> figures() {
    return List.of(
        FigureColumn.OBJECTS, FigureColumn.PRECISION, FigureColumn.RECALL, FigureColumn.AP50);
  }

  @Override
  public String figuresNote() {
    return "AP50: the average precision over all thresholds."
        + " A box is right if its IoU with an object of its class is at least 0.5.";
  }
}
