package io.trainyard.node.team;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A request that its caller may make.
 *
 * @param datasetNames turns the name of a dataset in the body into one that means the same to
 *     everyone; blocking
 * @param done records the event of the request, once that has succeeded
 */
public record Admission(Caller caller, UnaryOperator<String> datasetNames, Runnable done) {
  /** For a cluster without people, and for routes that need no person. */
  public static final Admission OF_THE_HOST = new Admission(Caller.HOST, name -> name, () -> {});

  public @Nullable String submitter() {
    return caller.person().submitter();
  }
}
