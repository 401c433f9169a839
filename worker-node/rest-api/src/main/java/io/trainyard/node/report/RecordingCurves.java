package io.trainyard.node.report;

import io.trainyard.contract.dataset.RecordingSample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** The curves of a recording, each channel in a lane and on a scale of its own. */
record RecordingCurves(RecordingSample recording) {
  private static final int WIDTH = 480;
  private static final int LANE = 48;
  private static final int MARGIN = 4;

  record Pixel(long x, long y) {}

  /**
   * @param baseline the y coordinate of the channel's name
   */
  record Lane(String channel, int baseline, List<Pixel> points) {}

  int height() {
    return recording.channels().size() * LANE;
  }

  String channels() {
    return String.join(", ", recording.channels());
  }

  List<Lane> lanes() {
    return IntStream.range(0, recording.channels().size()).mapToObj(this::lane).toList();
  }

  private Lane lane(int lane) {
    List<Float> values = recording.values().get(lane);
    double high = Collections.max(values);
    double range = high - Collections.min(values);
    List<Pixel> points = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      double down = range == 0 ? 0.5 : (high - values.get(i)) / range;
      long x = Math.round((double) i * WIDTH / (values.size() - 1));
      points.add(new Pixel(x, Math.round(lane * LANE + MARGIN + down * (LANE - 2 * MARGIN))));
    }
    return new Lane(recording.channels().get(lane), lane * LANE + 12, points);
  }
}
