package io.trainyard.data.recording;

import io.trainyard.contract.dataset.SeriesSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Steps of a track that follow each other without a pause.
 *
 * @param to the step after the last one
 */
record Segment(int from, int to) {
  /** Divides a track at its pauses and, if asked for, where its label changes. */
  static List<Segment> of(Track track, boolean byLabel) {
    List<Segment> segments = new ArrayList<>();
    int length = track.length();
    for (int from = 0, step = 1; step <= length; step++) {
      if (step == length
          || track.pausesBefore(step)
          || (byLabel && !track.labelAt(step).equals(track.labelAt(from)))) {
        segments.add(new Segment(from, step));
        from = step;
      }
    }
    return segments;
  }

  int length() {
    return to - from;
  }

  /** Divides the segment evenly into as many parts of at least {@code steps} as fit. */
  List<Segment> parts(long steps) {
    long count = Math.max(1, length() / steps);
    return IntStream.range(0, (int) count)
        .mapToObj(i -> new Segment(at(i, count), at(i + 1, count)))
        .toList();
  }

  private int at(long part, long parts) {
    return from + (int) (part * length() / parts);
  }

  /** The first step of each window that fits into it. */
  IntStream starts(SeriesSource.Windows windows) {
    return IntStream.iterate(from, at -> at + windows.length() <= to, at -> at + windows.stride());
  }
}
