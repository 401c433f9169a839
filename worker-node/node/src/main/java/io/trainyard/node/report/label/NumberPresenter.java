package io.trainyard.node.report.label;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.telemetry.Metric;
import org.jspecify.annotations.Nullable;

final class NumberPresenter implements LabelPresenter {
  @Override
  public String score() {
    return "Error";
  }

  @Override
  public String worsening() {
    return "the error grows";
  }

  @Override
  public String scoreAxis() {
    return "Mean absolute error";
  }

  @Override
  public @Nullable Double scoreAfter(Metric.Epoch epoch) {
    return epoch.validationError();
  }

  /** Rounds all values at the third digit of the largest one; further digits would be noise. */
  @Override
  public String importance(double loss, double largest) {
    double unit = largest > 0 ? Math.pow(10, Math.floor(Math.log10(largest)) - 2) : 1;
    return Words.amount(Math.rint(loss / unit) * unit);
  }
}
