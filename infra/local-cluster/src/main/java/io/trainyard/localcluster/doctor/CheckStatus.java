package io.trainyard.localcluster.doctor;

/** How serious a finding is; the worst value comes last. */
public enum CheckStatus {
  OK,
  /** Trainyard runs, but with limits. */
  WARNING,
  FAILS
}
