package io.trainyard.cli.run;

import io.trainyard.contract.run.Lineage;

/** Describes how a run was made from another run. */
public final class ParentRunText {
  private ParentRunText() {}

  /** Such as {@code clone of 3f2a9c01}. */
  public static String of(Lineage parent) {
    return switch (parent.kind()) {
          case RETRY -> "retry of ";
          case CONTINUE -> "continuation of ";
          case CLONE -> "clone of ";
        }
        + parent.runId();
  }
}
