package io.trainyard.node.team;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Role;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunBlobIds;
import io.trainyard.node.run.RunRegistry;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures and limits what each member stores. Blocking; thread-safe. */
public record StorageLimit(
    People people,
    Supplier<List<DatasetView>> datasets,
    Supplier<RunRegistry> registry,
    Actions actions) {
  private static final long MEGABYTE = 1_000_000;

  /** Returns all people with the bytes that they use. */
  public List<Person> usage() {
    List<DatasetView> stored = people.exist() ? datasets.get() : List.of();
    return people.list().stream()
        .map(person ->
            new Person(
                person.name(),
                person.role(),
                person.maxBytes(),
                usedBytes(person, stored.stream()),
                person.tokens()))
        .toList();
  }

  /** Throws INSUFFICIENT_STORAGE if its owner has no room for this new dataset or version. */
  public void checkRoomFor(DatasetView added) {
    Optional.ofNullable(added.submittedBy())
        .flatMap(people::find)
        .ifPresent(owner -> check(owner, Stream.of(added), 0));
  }

  /** Throws INSUFFICIENT_STORAGE if a member has no room for so many more bytes. */
  public void checkRoomFor(Person person, long bytes) {
    check(person, Stream.empty(), bytes);
  }

  /** The same for a file of a run, which takes the room of the one that it replaces. */
  public void checkRoomFor(Run run, String name, long bytes) {
    long replaced =
        run.files().stream()
            .filter(it -> it.name().equals(name))
            .mapToLong(ScriptFile::bytes)
            .sum();
    Optional.ofNullable(run.spec().submittedBy())
        .flatMap(people::find)
        .ifPresent(owner -> checkRoomFor(owner, bytes - replaced));
  }

  /** Throws INSUFFICIENT_STORAGE if these datasets and bytes would take a member over the limit. */
  private void check(Person person, Stream<DatasetView> added, long bytes) {
    Long limit = person.maxBytes();
    if (limit == null || person.role() == Role.ADMIN) {
      return;
    }
    long used = bytes + usedBytes(person, Stream.concat(datasets.get().stream(), added));
    if (used > limit) {
      actions.record(ClusterEvent.Code.STORAGE_REFUSED, person.name(), limit / MEGABYTE + " MB");
      throw Denial.STORAGE_LIMIT.of(
          ErrorCode.INSUFFICIENT_STORAGE,
          person.name(),
          (used + MEGABYTE - 1) / MEGABYTE,
          limit / MEGABYTE);
    }
  }

  private long usedBytes(Person person, Stream<DatasetView> all) {
    Map<String, List<DatasetView>> versions =
        all.filter(view -> person.owns(view.submittedBy()))
            .sorted(Comparator.comparingInt(DatasetView::versionNumber))
            .collect(Collectors.groupingBy(DatasetView::name));
    return versions.values().stream().mapToLong(StorageLimit::bytesOfVersions).sum()
        + registry.get().runs().values().stream()
            .filter(run -> person.owns(run.spec().submittedBy()))
            .mapToLong(StorageLimit::bytesOf)
            .sum()
        + bytesOfArchives(person);
  }

  /** A folder or data that several queued scripts share counts once. */
  private long bytesOfArchives(Person person) {
    return registry.get().runs().values().stream()
        .filter(run -> person.owns(run.spec().submittedBy()))
        .flatMap(run -> run.job().map(ScriptJob::bytes).stream())
        .flatMap(sizes -> sizes.entrySet().stream())
        .distinct()
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /**
   * Versions share chunks, so each counts with what it adds. Of those that do not say so, only the
   * largest counts: they were accepted by that rule, and an upgrade must not exceed a limit.
   */
  static long bytesOfVersions(List<DatasetView> oldestFirst) {
    long used = 0;
    long largest = 0;
    for (DatasetView view : oldestFirst) {
      long added = Optional.ofNullable(view.version()).map(VersionInfo::addedBytes).orElse(0L);
      used += Math.max(added, view.storedBytes() - largest);
      largest = Math.max(largest, view.storedBytes());
    }
    return used;
  }

  private static long bytesOf(Run run) {
    RunResult result = run.result();
    return (result != null && run.hasModel() ? result.modelBytes() : 0)
        + run.checkpoints().newest().map(Checkpoint::bytes).orElse(0L)
        + RunBlobIds.keptFiles(run)
            .map(file -> Map.entry(file.id(), file.bytes()))
            .distinct()
            .mapToLong(Map.Entry::getValue)
            .sum();
  }
}
