package io.trainyard.desktop.kind.forecast;

import io.trainyard.desktop.kind.KindView;

/** Series, whose latest values are shown as rows of cells. */
public final class ForecastKindView implements KindView {
  @Override
  public boolean forecasts() {
    return true;
  }
}
