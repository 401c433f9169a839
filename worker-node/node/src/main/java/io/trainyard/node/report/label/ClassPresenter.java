package io.trainyard.node.report.label;

final class ClassPresenter implements LabelPresenter {
  @Override
  public String score() {
    return "Accuracy";
  }

  @Override
  public String worsening() {
    return "the accuracy falls";
  }
}
