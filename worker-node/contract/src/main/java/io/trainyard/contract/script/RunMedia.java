package io.trainyard.contract.script;

import java.util.List;

/** The pictures, texts and histograms that a run has, without their content, sorted by name. */
public record RunMedia(List<Series> series) {
  public RunMedia {
    series = List.copyOf(series);
  }

  /**
   * The media of one name and kind.
   *
   * @param steps ascending, each once
   */
  public record Series(String name, ScriptMedia.Kind kind, List<Long> steps) {
    public Series {
      steps = List.copyOf(steps);
    }
  }
}
