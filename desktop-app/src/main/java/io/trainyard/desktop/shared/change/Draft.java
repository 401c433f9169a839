package io.trainyard.desktop.shared.change;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.dataset.VersionChanges;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    more.forEach(decision -> all.put(decision.subject().key(), decision));
    return new Draft(all, classes, unlabelled);
  }

  /** Takes back the changes to items and classes, named as a conflict names them. */
  Draft without(Collection<String> keys) {
    Map<String, Decision> rest = new LinkedHashMap<>(decisions);
    keys.forEach(rest::remove);
    Map<String, String> names = new TreeMap<>(classes);
    names.keySet().removeIf(name -> keys.contains("class:" + name));
    return new Draft(rest, names, unlabelled);
  }

  Draft only(Predicate<Decision> wanted) {
    return new Draft(Map.of(), classes, unlabelled)
        .with(decisions.values().stream().filter(wanted).toList());
  }

  /** Takes out what these files and folders have added. */
  Draft withoutFiles(List<Path> given) {
    Predicate<Path> among =
        file -> given.stream().map(Path::toAbsolutePath).anyMatch(file::startsWith);
    return only(decision -> decision.subject().path().filter(among).isEmpty())
        .withUnlabelled(unlabelled.stream().filter(file -> !among.test(Path.of(file))).toList());
  }

  Draft withUnlabelled(List<String> files) {
    return new Draft(decisions, classes, files);
  }

  /** The name that a class of the dataset has now. */
  public String nameOf(String stored) {
    return classes.getOrDefault(stored, stored);
  }

  /** Renames the class that is now called {@code from}, or merges it into the class {@code to}. */
  Draft renamed(String from, String to, LabelSet labels) {
    UnaryOperator<String> rename = name -> name.equals(from) ? to : name;
    Map<String, String> names = new TreeMap<>();
    labels.stored().forEach(name -> names.put(name, rename.apply(nameOf(name))));
    names.entrySet().removeIf(name -> name.getKey().equals(name.getValue()));
    Map<String, Decision> all = new LinkedHashMap<>(decisions);
    all.replaceAll((key, decision) -> decision.relabelled(label -> labels.map(label, rename)));
    return new Draft(all, names, unlabelled);
  }

  /** Returns the part of the draft that one request can carry. */
  Draft firstPart(int maxFiles) {
    Set<Path> files =
        decisions.values().stream()
            .filter(Decision::adds)
            .flatMap(decision -> decision.subject().path().stream())
            .distinct()
            .limit(maxFiles)
            .collect(Collectors.toSet());
    return only(decision ->
        !decision.adds() || decision.subject().path().map(files::contains).orElse(true));
  }

  /** What stays with this version after saving: changes to its items that were made meanwhile. */
  Draft staying(Draft sent) {
    return new Draft(
        only(decision -> decision.subject().stored() && !sent.has(decision)).decisions,
        classes.equals(sent.classes) ? Map.of() : classes,
        List.of());
  }

  /** What the next version takes over: the unlabelled files, and new items that were not sent. */
  Draft movingOn(Draft sent, Draft next) {
    Set<String> files = Set.copyOf(unlabelled);
    return next.withUnlabelled(
            Stream.concat(next.unlabelled.stream(), unlabelled.stream()).toList())
        .with(
            decisions.values().stream()
                .map(decision ->
                    decision.adds() && sent.has(decision)
                        ? decision.with(Decision.Action.SAVED)
                        : decision)
                .filter(decision ->
                    decision.adds()
                        || files.contains(Objects.toString(decision.subject().file(), "")))
                .toList());
  }

  private boolean has(Decision decision) {
    return decision.equals(decisions.get(decision.subject().key()));
  }

  /** Whether saving would make a version. */
  public boolean changesAnything() {
    return !classes.isEmpty()
        || decisions.values().stream()
            .anyMatch(decision -> decision.subject().stored() || decision.adds());
  }

  public boolean addsItems() {
    return decisions.values().stream().anyMatch(Decision::adds);
  }

  /** The decisions that give a label to a new file, or to an item in one. */
  List<Decision> newLabels() {
    return decisions.values().stream()
        .filter(decision -> decision.subject().file() != null && decision.label() != null)
        .toList();
  }

  /**
   * The new labels as CSV, with the columns that {@code trainyard dataset change --labels} takes.
   */
  String labelsCsv() {
    // Excel garbles umlauts in a file that does not begin with this mark.
    StringBuilder csv =
        new StringBuilder(
            TextEncoding.BYTE_ORDER_MARK + Csv.line(List.of("file", "item", "label")));
    for (Decision decision : newLabels()) {
      Stream<String> cells =
          Stream.of(decision.subject().file(), decision.subject().item(), decision.label())
              .map(cell -> Objects.requireNonNullElse(cell, ""));
      csv.append(Csv.lineWithoutFormulas(cells.toList()));
    }
    return csv.toString();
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
            .filter(decision -> decision.subject().stored() && decision.action() == action)
            .count();
  }
}
