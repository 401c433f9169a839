package io.trainyard.node.lookup;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds searches by what users call them. */
public final class SearchLookup {

  private SearchLookup() {}

  /**
   * Finds a search.
   *
   * @param reference its id, its name (of several searches, the newest), or a unique prefix of its
   *     id
   * @throws TrainyardException SEARCH_NOT_FOUND, or INVALID_REQUEST if the prefix is ambiguous
   */
  public static Search find(RunRegistry registry, String reference) {
    List<Search> all = registry.searches().newestFirst();
    return registry
        .searches()
        .find(reference)
        .or(() -> all.stream().filter(s -> reference.equals(s.spec().run().name())).findFirst())
        .orElseGet(() -> byPrefix(all, reference));
  }

  private static Search byPrefix(List<Search> all, String reference) {
    String shown = Words.printable(reference);
    List<Search> matches =
        all.stream()
            .filter(s ->
                reference.length() >= ModelResolver.MIN_PREFIX_LENGTH
                    && s.id().startsWith(reference))
            .toList();
    if (matches.size() > 1) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "\"" + shown + "\" matches several searches; use a longer part of the id.");
    }
    return matches.stream()
        .findFirst()
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.SEARCH_NOT_FOUND, "There is no search \"" + shown + "\"."));
  }

  /**
   * Returns whether a list of runs contains a run.
   *
   * @param trials as in {@link RunQuery}
   */
  public static Predicate<Run> filter(RunRegistry registry, @Nullable String trials) {
    if (trials == null) {
      return run -> true;
    }
    if (trials.equals(RunQuery.NO_TRIALS)) {
      return run -> run.submission().trial() == null;
    }
    String id = find(registry, trials).id();
    return run ->
        run.submission().trial() != null && run.submission().trial().searchId().equals(id);
  }
}
