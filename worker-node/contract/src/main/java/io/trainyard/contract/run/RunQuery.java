package io.trainyard.contract.run;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
    @Nullable String submittedBy,
    Fields fields) {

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

  /**
   * What is asked of the facts, settings and metrics of the runs.
   *
   * @param sort such as "lr" or "best:val/f1"; it comes before the query's own order
   * @param reverse turns the order round; runs without the value stay last
   * @param where conditions such as "val/f1>0.8", all of which must hold
   */
  public record Fields(
      @Nullable String sort, boolean reverse, @Nullable String project, List<String> where) {
    public static final Fields NONE = new Fields(null, false, null, List.of());

    private static final int MAX_CONDITIONS = 20;
    private static final int MAX_LENGTH = 500;

    public Fields {
      if (sort != null && sort.length() > MAX_LENGTH) {
        throw RunFieldLimits.refused("sort", "sort can have at most 500 characters.");
      } else if (where.size() > MAX_CONDITIONS
          || where.stream().anyMatch(condition -> condition.length() > MAX_LENGTH)) {
        throw RunFieldLimits.refused("where", "Give at most 20 conditions of 500 characters each.");
      }
      where = List.copyOf(where);
    }
  }

  /**
   * Returns a copy with these fields. If they sort by the word of a {@link Sort}, it keeps that
   * meaning.
   */
  public RunQuery withFields(Fields wanted) {
    Optional<Sort> keyword =
        Stream.of(Sort.values())
            .filter(any -> any.name().equalsIgnoreCase(wanted.sort()))
            .findAny();
    Fields rest =
        keyword.isEmpty()
            ? wanted
            : new Fields(null, wanted.reverse(), wanted.project(), wanted.where());
    return new RunQuery(
        state,
        model,
        tag,
        text,
        archived,
        keyword.orElse(sort),
        limit,
        offset,
        trials,
        submittedBy,
        rest);
  }

  /** All runs including archived ones, newest first. */
  public static RunQuery all(int limit) {
    return all(Sort.NEWEST, limit, 0);
  }

  /** A page of all runs including archived ones. */
  public static RunQuery all(Sort sort, int limit, int offset) {
    return new RunQuery(
        null, null, null, null, Archived.ALL, sort, limit, offset, null, null, Fields.NONE);
  }

  /** Returns a copy that matches only this state; null matches all. */
  public RunQuery in(@Nullable RunState wanted) {
    return new RunQuery(
        wanted, model, tag, text, archived, sort, limit, offset, trials, submittedBy, fields);
  }

  /** Returns a copy that matches only ids and names that contain this text; null matches all. */
  public RunQuery with(@Nullable String part) {
    return new RunQuery(
        state, model, tag, part, archived, sort, limit, offset, trials, submittedBy, fields);
  }

  /** Returns a copy that matches only these trials, see the parameter {@code trials}. */
  public RunQuery withTrials(@Nullable String wanted) {
    return new RunQuery(
        state, model, tag, text, archived, sort, limit, offset, wanted, submittedBy, fields);
  }

  /** Returns a copy that matches only this person's runs, see the parameter {@code submittedBy}. */
  public RunQuery by(@Nullable String person) {
    return new RunQuery(
        state, model, tag, text, archived, sort, limit, offset, trials, person, fields);
  }
}
