package io.trainyard.node.report;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.RecordingSample;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws a recording as inline SVG, each channel in a lane and on a scale of its own. */
final class RecordingCurves {
  private static final int WIDTH = 480;
  private static final int LANE = 48;
  private static final int MARGIN = 4;

  private RecordingCurves() {}

  /** Empty for other items. */
  static Html of(@Nullable ItemSample sample) {
    RecordingSample recording = sample == null ? null : sample.recording();
    if (recording == null) {
      return Html.EMPTY;
    }
    int lanes = recording.channels().size();
    return Html.of(
        "<svg class=\"recording\" viewBox=\"0 0 {} {}\" role=\"img\" aria-label=\"{}\">{}</svg>",
        WIDTH,
        lanes * LANE,
        String.join(", ", recording.channels()),
        IntStream.range(0, lanes).mapToObj(lane -> lane(recording, lane)));
  }

  private static Html lane(RecordingSample recording, int lane) {
    List<Float> values = recording.values().get(lane);
    double high = Collections.max(values);
    double range = high - Collections.min(values);
    Stream<String> points =
        IntStream.range(0, values.size())
            .mapToObj(
                i -> {
                  double down = range == 0 ? 0.5 : (high - values.get(i)) / range;
                  return Math.round((double) i * WIDTH / (values.size() - 1))
                      + ","
                      + Math.round(lane * LANE + MARGIN + down * (LANE - 2 * MARGIN))
                      + " ";
                });
    return Html.of(
        "<polyline class=\"first\" points=\"{}\"/><text x=\"2\" y=\"{}\">{}</text>",
        points,
        lane * LANE + 12,
        recording.channels().get(lane));
  }
}
