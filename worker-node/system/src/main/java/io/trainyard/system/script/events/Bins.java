package io.trainyard.system.script.events;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.trainyard.contract.script.ScriptLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The bins of a histogram, with one edge more than counts. */
record Bins(List<Double> edges, List<Double> counts) {
  private static final int MIN = 1;
  private static final int MAX = 2;
  private static final int BUCKET_LIMIT = 6;
  private static final int BUCKET = 7;

  /** Reads a {@code tensorflow.HistogramProto}, whose outer buckets may be empty and unbounded. */
  static Bins ofProto(ProtoMessage histogram) throws IOException {
    double[] limits = histogram.numbers(BUCKET_LIMIT, CodedInputStream::readDouble);
    double[] counts = histogram.numbers(BUCKET, CodedInputStream::readDouble);
    if (limits.length != counts.length) {
      throw new InvalidProtocolBufferException("A histogram needs a limit for each bucket.");
    }
    return joined(histogram.float64(MIN), histogram.float64(MAX), limits, counts);
  }

  /** Reads a tensor whose rows are a left edge, a right edge and a count. */
  static Bins ofRows(double[] cells) {
    double[] limits = new double[cells.length / 3];
    double[] counts = new double[limits.length];
    for (int row = 0; row < limits.length; row++) {
      limits[row] = cells[3 * row + 1];
      counts[row] = cells[3 * row + 2];
    }
    return limits.length == 0
        ? new Bins(List.of(), List.of())
        : joined(cells[0], limits[limits.length - 1], limits, counts);
  }

  boolean isDrawable() {
    return !counts.isEmpty()
        && edges.getFirst() <= edges.getLast()
        && Stream.concat(edges.stream(), counts.stream()).allMatch(Double::isFinite);
  }

  /** Joins narrow bins. PyTorch's default has hundreds of them around 0, down to 1e-12. */
  private static Bins joined(double min, double max, double[] limits, double[] counts) {
    double narrowest = (max - min) / (ScriptLimits.MAX_HISTOGRAM_BINS - 1);
    List<Double> edges = new ArrayList<>(List.of(min));
    List<Double> sums = new ArrayList<>();
    double sum = 0;
    for (int i = 0; i < limits.length; i++) {
      sum += counts[i];
      if (limits[i] < max && limits[i] - edges.getLast() > narrowest) {
        edges.add(limits[i]);
        sums.add(sum);
        sum = 0;
      }
    }
    edges.add(max);
    sums.add(sum);
    return new Bins(edges, sums);
  }
}
