package io.trainyard.contract.run;

import java.time.Instant;
import java.util.List;

/** How the workers of a run have spent their time; the first to begin comes first. */
public record RunTimeline(List<Lane> lanes) {
  public RunTimeline {
    lanes = List.copyOf(lanes);
  }

  /** Between its slices, the worker did nothing for the run, or was cut off. */
  public record Lane(String computer, String worker, List<Slice> slices) {
    public Lane {
      slices = List.copyOf(slices);
    }
  }

  /** A span of time with fractions from 0 to 1. For the rest of the time, the worker has waited. */
  public record Slice(Instant from, Instant to, double computing, double exchanging) {}
}
