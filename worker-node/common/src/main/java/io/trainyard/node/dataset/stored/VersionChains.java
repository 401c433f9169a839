package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoredVersion;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.table.DatasetTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The versions among all datasets. Those of one dataset share its first name, and have no gaps. */
public record VersionChains(List<DatasetView> all) {
  public VersionChains {
    all =
        all.stream()
            .sorted(Comparator.comparingInt(DatasetView::versionNumber).reversed())
            .toList();
  }

  public static VersionChains of(List<DatasetTable.DatasetRow> rows) {
    return new VersionChains(rows.stream().map(DatasetTable.DatasetRow::view).toList());
  }

  /** Returns the versions with this name, the newest first. */
  public List<DatasetView> named(String name) {
    return all.stream().filter(view -> view.name().equals(name)).toList();
  }

  /** Finds by id, else the newest with this name, else by a numbered name such as trash@2. */
  public Optional<DatasetView> find(String ref) {
    return all.stream()
        .filter(view -> view.id().equals(ref) || view.hasName(ref))
        .findFirst()
        .or(() ->
            all.stream()
                .filter(view ->
                    view.allNames().stream()
                        .anyMatch(name -> ref.equals(name + "@" + view.versionNumber())))
                .findFirst());
  }

  boolean isNewest(DatasetView view) {
    return named(view.name()).stream()
        .noneMatch(other -> other.versionNumber() > view.versionNumber());
  }

  boolean isOldest(DatasetView view) {
    return named(view.name()).stream()
        .noneMatch(other -> other.versionNumber() < view.versionNumber());
  }

  /**
   * Returns a name such as trash@2 that would mean both a dataset and a version of another one, if
   * this were added. Runs are submitted by such names, and would train on the wrong data.
   */
  public Optional<String> ambiguousWith(String name, int number) {
    Stream<String> ofOthers =
        all.stream()
            .flatMap(view -> numbered(view.name(), view.versionNumber()))
            .filter(name::equals);
    Stream<String> own =
        numbered(name, number).filter(text -> all.stream().anyMatch(view -> view.hasName(text)));
    return Stream.concat(ofOthers, own).findFirst();
  }

  /** Only later versions reserve numbered names, so that released datasets' names stay valid. */
  private static Stream<String> numbered(String name, int number) {
    return number == 1 ? Stream.empty() : Stream.of(name + "@" + number, name + "@" + (number - 1));
  }

  public void checkUnambiguous(String name, int number) {
    Optional<String> twice = ambiguousWith(name, number);
    if (twice.isPresent()) {
      throw new TrainyardException(
          ErrorCode.NAME_TAKEN,
          "%s would be the name of both a dataset and a version of another one. Add one of them under another name."
              .formatted(twice.get()));
    }
  }

  /** Returns the name of the versions that a dataset continues at either end. */
  public Optional<String> joinedBy(String id, @Nullable StoredVersion version) {
    int number = version == null ? 1 : version.info().number();
    return all.stream()
        .filter(view ->
            (version != null
                    && version.info().parent().equals(view.id())
                    && view.versionNumber() == number - 1
                    && isNewest(view))
                || (view.version() != null
                    && view.version().parent().equals(id)
                    && view.versionNumber() == number + 1
                    && isOldest(view)))
        .map(DatasetView::name)
        .findFirst();
  }

  /** Forbids gaps, because changes and comparisons of models follow the chain of versions. */
  public void checkRemovable(DatasetView view) {
    if (!isNewest(view) && !isOldest(view)) {
      throw new TrainyardException(
          ErrorCode.IN_USE,
          "%s lies between other versions. Remove the oldest or the newest first, or all by their name."
              .formatted(view.versionName()));
    }
  }

  /** Lists the newest versions, and the earlier ones that have further names. */
  public DatasetList listed(List<Storing> storing) {
    List<DatasetView> shown =
        all.stream()
            .filter(view -> isNewest(view) || !view.otherNames().isEmpty())
            .sorted(Comparator.comparing(DatasetView::storedAt).reversed())
            .toList();
    return new DatasetList(
        shown,
        storing,
        all.stream()
            .filter(view -> !isNewest(view))
            .collect(Collectors.toMap(DatasetView::id, DatasetView::versionName)));
  }
}
