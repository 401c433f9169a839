package io.trainyard.node.lookup;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds a run by its id, its name or the first characters of its id, in this order. Pure. */
public record RunResolver(RunRegistry registry, Predicate<Run> scope) {
  public static RunResolver ofAllRuns(RunRegistry registry) {
    return new RunResolver(registry, run -> true);
  }

  /**
   * Returns empty if no run matches.
   *
   * @throws TrainyardException INVALID_REQUEST if several runs match
   */
  public Optional<Run> find(String reference) {
    boolean isLongEnough = reference.length() >= ModelResolver.MIN_PREFIX_LENGTH;
    return registry
        .find(reference)
        .or(() -> only(reference, run -> reference.equals(run.annotations().name())))
        .or(() -> only(reference, run -> isLongEnough && run.id().startsWith(reference)));
  }

  private Optional<Run> only(String reference, Predicate<Run> test) {
    List<Run> matches = registry.newestFirst().filter(scope).filter(test).toList();
    if (matches.size() > 1) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "\"%s\" matches %d runs, such as %s and %s; use the id of one of them."
              .formatted(
                  Words.printable(reference),
                  matches.size(),
                  matches.get(0).id(),
                  matches.get(1).id()));
    }
    return matches.stream().findFirst();
  }
}
