package io.trainyard.node.run;

import io.trainyard.contract.search.Trial;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * The state of all searches. Immutable.
 *
 * @param searches by id
 * @param activeIds ids of the searches that have not ended
 * @param removedIds ids of removed searches, which cannot be used again
 */
public record SearchRegistry(
    PMap<String, Search> searches, PSet<String> activeIds, PSet<String> removedIds) {
  static final SearchRegistry EMPTY =
      new SearchRegistry(HashTreePMap.empty(), HashTreePSet.empty(), HashTreePSet.empty());

  public Optional<Search> find(String searchId) {
    return Optional.ofNullable(searches.get(searchId));
  }

  /** Returns the trial at a place; empty if there is no place, because a run is not a trial. */
  public Optional<SearchTrial> trial(@Nullable Trial place) {
    return place == null
        ? Optional.empty()
        : find(place.searchId()).map(search -> search.trials().get(place.number() - 1));
  }

  /** Returns the searches that have not ended, in the order of their submission. */
  public List<Search> active() {
    return activeIds.stream()
        .flatMap(id -> find(id).stream())
        .sorted(Comparator.comparingLong(Search::offset))
        .toList();
  }

  public List<Search> newestFirst() {
    return searches.values().stream()
        .sorted(Comparator.comparingLong(Search::offset).reversed())
        .toList();
  }

  SearchRegistry with(Search search) {
    return new SearchRegistry(
        searches.plus(search.id(), search),
        search.end() == null ? activeIds.plus(search.id()) : activeIds.minus(search.id()),
        removedIds);
  }

  SearchRegistry without(Search search) {
    return new SearchRegistry(searches.minus(search.id()), activeIds, removedIds.plus(search.id()));
  }

  /** Returns whether a search has this id or had it before it was removed. */
  boolean isIdTaken(String searchId) {
    return searches.containsKey(searchId) || removedIds.contains(searchId);
  }
}
