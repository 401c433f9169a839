package io.trainyard.desktop.page.change;

import io.trainyard.contract.dataset.VersionChanges;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The changes to one version of a dataset that are not saved yet. Immutable.
 *
 * @param decisions by the key of their item; their labels have the new names of the classes
 * @param classes new names by the names that the dataset has
 * @param unlabelled the files whose items came without labels
 */
public record Draft(
    Map<String, Decision> decisions, Map<String, String> classes, List<String> unlabelled) {
  static final Draft EMPTY = new Draft(Map.of(), Map.of(), List.of());

  public Draft {
    decisions = Collections.unmodifiableMap(new LinkedHashMap<>(decisions));
    classes = Collections.unmodifiableMap(new TreeMap<>(classes));
    unlabelled = unlabelled.stream().distinct().toList();
  }

  Optional<Decision> on(Subject subject) {
    return Optional.ofNullable(decisions.get(subject.key()));
  }

  public Draft with(List<Decision> more) {
    Map<String, Decision> all = new LinkedHashMap<>(decisions);
    more.forEach(one -> all.put(one.subject().key(), one));
    return new Draft(all, classes, unlabelled);
  }

  Draft without(Collection<String> keys) {
    Map<String, Decision> rest = new LinkedHashMap<>(decisions);
    keys.forEach(rest::remove);
    return new Draft(rest, classes, unlabelled);
  }

  Draft withUnlabelled(List<String> files) {
    return new Draft(decisions, classes, files);
  }

  /** The name that a class of the dataset has now. */
  public String nameOf(String stored) {
    return classes.getOrDefault(stored, stored);
  }

  /**
   * Renames a class, or merges it into the one that has this name.
   *
   * @param from its name now
   */
  Draft renamed(String from, String to, LabelSet labels) {
    UnaryOperator<String> rename = name -> name.equals(from) ? to : name;
    Map<String, String> names = new TreeMap<>();
    labels.stored().forEach(name -> names.put(name, rename.apply(nameOf(name))));
    names.entrySet().removeIf(name -> name.getKey().equals(name.getValue()));
    Map<String, Decision> all = new LinkedHashMap<>(decisions);
    all.replaceAll((key, one) -> one.relabelled(label -> labels.map(label, rename)));
    return new Draft(all, names, unlabelled);
  }

  /** What is left for the next version: the unlabelled files, and what was done with them. */
  Draft afterSaving() {
    Set<String> files = Set.copyOf(unlabelled);
    return new Draft(Map.of(), Map.of(), unlabelled)
        .with(
            decisions.values().stream()
                .filter(one -> !one.subject().stored())
                .filter(one -> one.subject().file() != null && files.contains(one.subject().file()))
                .map(one -> one.adds() ? one.with(Decision.Action.SAVED) : one)
                .toList());
  }

  /** Whether saving would make a version. */
  public boolean changesAnything() {
    return !classes.isEmpty()
        || decisions.values().stream().anyMatch(one -> one.subject().stored() || one.adds());
  }

  public boolean addsItems() {
    return decisions.values().stream().anyMatch(Decision::adds);
  }

  VersionChanges summary() {
    return new VersionChanges(
        countStored(Decision.Action.LABEL),
        countStored(Decision.Action.CONFIRM),
        countStored(Decision.Action.LEAVE_OUT),
        decisions.values().stream().filter(Decision::adds).mapToInt(Decision::items).sum(),
        0,
        classes,
        null);
  }

  private int countStored(Decision.Action action) {
    return (int)
        decisions.values().stream()
            .filter(one -> one.subject().stored() && one.action() == action)
            .count();
  }
}
