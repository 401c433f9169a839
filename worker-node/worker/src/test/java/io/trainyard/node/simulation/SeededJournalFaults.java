package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;

/**
 * Random faults from a seed: appends are delayed, lost, duplicated or unacknowledged, and readers
 * lag.
 */
public final class SeededJournalFaults implements JournalFaults {
  private final Random random;
  private double faultShare;
  private final Set<String> cutOff = new HashSet<>();
  private final Set<String> cutOffFromJournal = new HashSet<>();

  /**
   * Creates faults from a seed.
   *
   * @param share of the appends that go wrong, from 0 to 1
   */
  public SeededJournalFaults(long seed, double share) {
    this.random = new Random(seed);
    this.faultShare = share;
  }

  /** Cuts the process off from the brokers. */
  public void disconnect(String process) {
    cutOff.add(process);
  }

  /** Lets the process reach the brokers again. */
  public void reconnect(String process) {
    cutOff.remove(process);
  }

  /** Cuts the process off from the journal only; its heartbeats and tasks still arrive. */
  public void disconnectJournal(String process) {
    cutOffFromJournal.add(process);
  }

  /** Lets the process reach the journal again. */
  public void reconnectJournal(String process) {
    cutOffFromJournal.remove(process);
  }

  /** From now on no append goes wrong. */
  public void stop() {
    faultShare = 0;
  }

  @Override
  public AppendOutcome fate(String process, JournalEvent event) {
    if (!canReachJournal(process)) {
      return AppendOutcome.DROPPED;
    }
    AppendOutcome[] faults = {
      AppendOutcome.WRITTEN_TWICE, AppendOutcome.UNACKNOWLEDGED, AppendOutcome.DROPPED
    };
    return random.nextDouble() < faultShare
        ? faults[random.nextInt(faults.length)]
        : AppendOutcome.WRITTEN;
  }

  @Override
  public Duration appendDelay(String process, JournalEvent event) {
    return Duration.ofMillis(1 + random.nextInt(50));
  }

  @Override
  public Duration readDelay(String process) {
    return Duration.ofMillis(1 + random.nextInt(50));
  }

  @Override
  public boolean isReachable(String process) {
    return !cutOff.contains(process);
  }

  @Override
  public boolean canReachJournal(String process) {
    return isReachable(process) && !cutOffFromJournal.contains(process);
  }
}
