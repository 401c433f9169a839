package io.trainyard.contract.team;

/** What a person may do. Each role includes the ones before it. */
public enum Role {
  /** Reads everything, and predicts. */
  VIEWER,
  /** Also trains, and changes or deletes their own runs, searches, datasets and models. */
  MEMBER,
  /** Does everything. */
  ADMIN;

  public boolean includes(Role other) {
    return compareTo(other) >= 0;
  }
}
