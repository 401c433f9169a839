package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The load of a service or computer in the last hours; the oldest sample first. */
public record LoadHistory(List<Sample> samples, Period period) {
  /** Load is kept for a day. */
  public static final int MAX_HOURS = 24;

  public LoadHistory {
    samples = List.copyOf(samples);
  }

  /** The time that was asked for, by the master's clock, with the cluster's events in it. */
  public record Period(Instant from, Instant to, List<Gap> gaps, List<ClusterEvent> events) {}

  /** The times of two samples between which the master, or the service or computer, was off. */
  public record Gap(Instant from, Instant to) {}

  /**
   * The figures that are known for it at one time.
   *
   * @param processor share of all cores of the computer, from 0 to 1
   * @param diskBytes what a service has stored, or what is free on a computer
   * @param throughput per second: requests of the master, and items of a worker or computer
   * @param latencyMillis of the master's requests, of a service's health check, or of a heartbeat
   * @param bytesPerSecond what a service other than a node reads and writes, on the network and the
   *     disk
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Sample(
      Instant at,
      @Nullable Double processor,
      @Nullable Long memoryBytes,
      @Nullable Long diskBytes,
      @Nullable Double throughput,
      @Nullable Double latencyMillis,
      @Nullable Double bytesPerSecond) {}
}
