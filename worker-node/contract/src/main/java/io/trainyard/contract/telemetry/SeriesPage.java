package io.trainyard.contract.telemetry;

import java.util.List;

/** The answer to a {@link SeriesQuery}, in its order, without the runs that lack the metric. */
public record SeriesPage(List<SeriesValues> runs) {
  public SeriesPage {
    runs = List.copyOf(runs);
  }
}
