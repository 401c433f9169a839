package io.trainyard.node.choice;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import java.util.List;
import java.util.Optional;

/** Estimates how much the free computers shorten a run. */
record SharingGain(FreeComputers free) {
  /** The fraction of its speed that a further computer adds to a training; the rest is exchange. */
  static final double TRAINING_EFFICIENCY = 0.7;

  /** The same for jobs that need no common rounds: encoding, folds and trees. */
  static final double JOB_EFFICIENCY = 0.85;

  /** The time until helpers have noticed a run and been measured. */
  static final double START_SECONDS = 8;

  /** The speed of a link that has not been measured. */
  static final double ASSUMED_MEGABITS = 100;

  /** A part of a run, and how many computers can share it, the run's own included. */
  record Part(double aloneSeconds, int maxComputers, double efficiency) {}

  /** The times of a run, and how many of the free computers it can use. */
  record Times(long aloneSeconds, long seconds, int used, int free) {
    /** Alone, a run may need fewer epochs. */
    Times against(long otherAloneSeconds) {
      return new Times(otherAloneSeconds, seconds, used, free);
    }

    /** Returns the sentence that compares both times, if they differ by minutes. */
    Optional<CodedReason> comparison() {
      int alone = LongRunNotice.minutes(aloneSeconds);
      int shared = LongRunNotice.minutes(seconds);
      return shared < alone
          ? Optional.of(
              CodedReason.of(ReasonCode.SHARED_MINUTES, alone, shared, used, free, free - used))
          : Optional.empty();
    }
  }

  /** A run takes no helpers if they would cost more time than they save. */
  Times of(List<Part> parts, long dataBytes) {
    double alone = 0;
    double shared = 0;
    int used = 1;
    for (Part part : parts) {
      int computers = Math.min(part.maxComputers(), free.threads().size());
      alone += part.aloneSeconds();
      shared += part.aloneSeconds() / speedUp(computers, part.efficiency());
      used = part.aloneSeconds() > START_SECONDS ? Math.max(used, computers) : used;
    }
    // Helpers fetch the data while they work.
    shared = START_SECONDS + Math.max(shared, dataBytes * 8 / 1e6 / free.linkMegabits());
    long seconds = Math.round(used == 1 ? alone : Math.min(alone, shared));
    return new Times(Math.round(alone), seconds, used, free.threads().size());
  }

  private double speedUp(int computers, double efficiency) {
    double further = free.threads().stream().limit(computers).skip(1).mapToInt(n -> n).sum();
    return further == 0 ? 1 : 1 + efficiency * further / free.threads().get(0);
  }
}
