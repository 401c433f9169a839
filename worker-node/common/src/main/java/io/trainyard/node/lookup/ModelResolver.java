package io.trainyard.node.lookup;

import static io.trainyard.contract.error.ErrorCode.INVALID_REQUEST;
import static io.trainyard.contract.error.ErrorCode.MODEL_NOT_FOUND;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds a run by its id or name, a label, its model's id, or a unique prefix of an id. Pure. */
public record ModelResolver(RunRegistry registry, Predicate<Run> scope) {
  /**
   * This prefix keeps a label from meaning a run with the same name or id, which never contains it.
   */
  public static final String LABEL_ONLY = "\0";

  /** Shorter prefixes would soon be ambiguous. */
  static final int MIN_PREFIX_LENGTH = 4;

  public static ModelResolver ofAllRuns(RunRegistry registry) {
    return new ModelResolver(registry, run -> true);
  }

  /**
   * Finds a run with a trained model.
   *
   * @throws TrainyardException MODEL_NOT_FOUND, or INVALID_REQUEST if the reference is ambiguous
   */
  public Run runWithModel(String reference) {
    Run run = anyRun(reference);
    if (run.isScript()) {
      throw RunErrors.withoutModel(run.id());
    }
    if (!run.hasModel()) {
      throw new TrainyardException(
          MODEL_NOT_FOUND,
          run.state() == RunState.SUCCEEDED
              ? "The model of run " + run.id() + " was removed."
              : "Run " + run.id() + " is " + run.state() + " and has no model.");
    }
    return run;
  }

  /**
   * Finds a run, with or without a model.
   *
   * @throws TrainyardException as {@link #runWithModel}
   */
  public Run anyRun(String reference) {
    if (reference.startsWith(LABEL_ONLY)) {
      String label = reference.substring(LABEL_ONLY.length());
      return findByLabel(label)
          .orElseThrow(() ->
              new TrainyardException(
                  MODEL_NOT_FOUND, "No model has the label \"" + Words.printable(label) + "\"."));
    }
    return find(reference).orElseThrow(() -> notFound(reference));
  }

  /** A run's id counts outside the scope, too. */
  public Optional<Run> find(String reference) {
    return findExact(reference).or(() -> findByName(reference)).or(() -> findByPrefix(reference));
  }

  private Optional<Run> findExact(String reference) {
    return registry
        .find(reference)
        .or(() -> findByLabel(reference))
        .or(() ->
            registry
                .newestFirst()
                .filter(scope)
                .filter(run -> modelId(run).equals(reference))
                .findFirst());
  }

  private Optional<Run> findByLabel(String label) {
    return registry.withLabel(label).filter(scope);
  }

  /** Runs can share a name. Those without a model count only if no other run has the name. */
  private Optional<Run> findByName(String name) {
    List<Run> named =
        registry
            .newestFirst()
            .filter(scope)
            .filter(run -> name.equals(run.annotations().name()))
            .toList();
    List<Run> trained = named.stream().filter(Run::hasModel).toList();
    List<Run> matches = trained.isEmpty() ? named : trained;
    if (matches.size() > 1) {
      throw new TrainyardException(
          INVALID_REQUEST,
          "%d runs are called \"%s\", such as %s and %s; use the id of one of them."
              .formatted(
                  matches.size(), Words.printable(name), matches.get(0).id(), matches.get(1).id()));
    }
    return matches.stream().findFirst();
  }

  private Optional<Run> findByPrefix(String reference) {
    if (reference.length() < MIN_PREFIX_LENGTH) {
      return Optional.empty();
    }
    List<Run> matches =
        registry
            .newestFirst()
            .filter(scope)
            .filter(run -> run.id().startsWith(reference) || modelId(run).startsWith(reference))
            .toList();
    // Identical runs share one model, so its id may mean any of them.
    boolean several =
        matches.stream()
                .map(run -> modelId(run).startsWith(reference) ? modelId(run) : run.id())
                .distinct()
                .count()
            > 1;
    if (several) {
      throw new TrainyardException(
          INVALID_REQUEST,
          "\""
              + Words.printable(reference)
              + "\" matches several models; use a longer part of the id.");
    }
    return matches.stream().findFirst();
  }

  /** Returns the id of the run's model; empty if it has none. */
  public static String modelId(Run run) {
    return run.modelId().orElse("");
  }

  private static TrainyardException notFound(String reference) {
    return new TrainyardException(
        MODEL_NOT_FOUND,
        "There is no model \""
            + Words.printable(reference)
            + "\": no label, run or model has this name.");
  }
}
