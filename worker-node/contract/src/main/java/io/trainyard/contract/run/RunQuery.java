package io.trainyard.contract.run;

import org.jspecify.annotations.Nullable;

/**
 * A filtered and sorted query for runs. A filter that is null matches all runs.
 *
 * @param tag a tag that the runs have
 * @param text part of an id or name, ignoring case
 * @param limit maximum number of runs to return
 * @param offset number of matching runs to skip
 * @param trials {@code none} leaves out the trials of searches; the id or name of a search matches
 *     only its trials; null matches all runs
 * @param submittedBy the name of a person, {@link Person#ME} or {@link Person#HOST}; null matches
 *     all
 */
public record RunQuery(
    @Nullable RunState state,
    @Nullable ModelType model,
    @Nullable String tag,
    @Nullable String text,
    Archived archived,
    Sort sort,
    int limit,
    int offset,
    @Nullable String trials,
    @Nullable String submittedBy) {

  /** The value of {@code trials} that leaves out the trials of searches. */
  public static final String NO_TRIALS = "none";

  /** Whether the list contains archived runs. */
  public enum Archived {
    /** Only runs that are not archived. */
    FALSE,
    /** Only archived runs. */
    TRUE,
    /** All runs. */
    ALL
  }

  public enum Sort {
    /** Latest submission first. */
    NEWEST,
    /** Earliest submission first. */
    OLDEST,
    /** Latest change of state first. */
    CHANGED,
    /** By name; runs without a name come last. */
    NAME,
    /** The order of the queue: highest priority first, then earliest submission. */
    PRIORITY,
    /**
     * Best score first: the test score, or what a script has logged; runs without one come last.
     */
    ACCURACY
  }

  /** All runs including archived ones, newest first. */
  public static RunQuery all(int limit) {
    return all(Sort.NEWEST, limit, 0);
  }

  /** A page of all runs including archived ones. */
  public static RunQuery all(Sort sort, int limit, int offset) {
    return new RunQuery(null, null, null, null, Archived.ALL, sort, limit, offset, null, null);
  }

  /** Returns a copy that matches only this state; null matches all. */
  public RunQuery in(@Nullable RunState wanted) {
    return new RunQuery(
        wanted, model, tag, text, archived, sort, limit, offset, trials, submittedBy);
  }

  /** Returns a copy that matches only ids and names that contain this text; null matches all. */
  public RunQuery with(@Nullable String part) {
    return new RunQuery(
        state, model, tag, part, archived, sort, limit, offset, trials, submittedBy);
  }

  /** Returns a copy that matches only these trials, see the parameter {@code trials}. */
  public RunQuery withTrials(@Nullable String wanted) {
    return new RunQuery(
        state, model, tag, text, archived, sort, limit, offset, wanted, submittedBy);
  }

  /** Returns a copy that matches only this person's runs, see the parameter {@code submittedBy}. */
  public RunQuery by(@Nullable String person) {
    return new RunQuery(state, model, tag, text, archived, sort, limit, offset, trials, person);
  }
}
