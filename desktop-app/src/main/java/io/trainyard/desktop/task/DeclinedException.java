package io.trainyard.desktop.task;

/** Ends a task without a result or a failure, because the user has said no. */
public final class DeclinedException extends RuntimeException {
  private static final long serialVersionUID = 1;
}
