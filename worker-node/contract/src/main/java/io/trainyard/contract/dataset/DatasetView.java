package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.run.RunFieldLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A dataset in REST answers.
 *
 * @param name name for people and for {@code --dataset}
 * @param source where the data came from: a folder, a mirror, an upload or "synthetic digits"
 * @param rawBytes size of all chunks, uncompressed
 * @param storedBytes size of all chunks as stored, counting one copy
 * @param copies how many Cassandra nodes hold each chunk; fewer than configured while a node is
 *     down
 * @param warnings oddities that did not prevent the import
 * @param kind the manifest's kind; older rows without it are picture datasets
 * @param classItems number of items of each class over all splits; empty for older datasets, for
 *     which it was not counted
 * @param otherNames further names, which the same data was given when it was added again; they work
 *     like {@code name}
 * @param textColumns the columns of a table that are used as text
 * @param numberLabel set if the label is a number, which counts as one class with the name of its
 *     column
 * @param learnedColumns how many columns of a table are inputs, texts too; null for other data, and
 *     for older datasets
 * @param foldsLearnAll true if a run with folds trains and tests on all items in turn; null if the
 *     test items stay apart
 * @param tagLabel set if the label is tags, each of which counts as a class
 * @param version null for the first version
 * @param allowedChanges only in the list of a dataset's versions
 * @param submittedBy the name of a person; null for the host
 * @param boxLabel null unless the label is boxes
 */
public record DatasetView(
    String id,
    String name,
    String source,
    boolean synthetic,
    Instant storedAt,
    List<Integer> itemShape,
    int classes,
    List<String> labels,
    long trainingItems,
    long validationItems,
    long testItems,
    int chunks,
    long rawBytes,
    long storedBytes,
    int copies,
    List<String> warnings,
    String kind,
    List<Long> classItems,
    List<String> otherNames,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> textColumns,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable NumberLabel numberLabel,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer learnedColumns,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean foldsLearnAll,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TagLabel tagLabel,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable VersionInfo version,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable AllowedChanges allowedChanges,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String submittedBy,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BoxLabel boxLabel) {
  public DatasetView {
    itemShape = List.copyOf(itemShape);
    labels = List.copyOf(labels);
    warnings = List.copyOf(warnings);
    kind = kind == null ? DatasetManifest.IMAGE_CLASSIFICATION : kind;
    classItems = classItems == null ? List.of() : List.copyOf(classItems);
    otherNames = otherNames == null ? List.of() : List.copyOf(otherNames);
    textColumns = textColumns == null ? List.of() : List.copyOf(textColumns);
  }

  public long items() {
    return trainingItems + validationItems + testItems;
  }

  /** Counts from 1. */
  public int versionNumber() {
    return version == null ? 1 : version.number();
  }

  /** The name that means this version also when there are later ones, such as {@code trash@2}. */
  public String versionName() {
    return name + "@" + versionNumber();
  }

  /** The version's name, or its id if a long name has no room for the number. */
  public String pinnedName() {
    return versionName().length() > RunFieldLimits.MAX_NAME_LENGTH ? id : versionName();
  }

  /** All names of the dataset, the first one first. */
  public List<String> allNames() {
    return Stream.concat(Stream.of(name), otherNames.stream()).toList();
  }

  public boolean hasName(String wanted) {
    return name.equals(wanted) || otherNames.contains(wanted);
  }

  /** Returns a copy of this view with another number of copies. */
  public DatasetView withCopies(int held) {
    return with(name, otherNames, held, allowedChanges);
  }

  /** Returns a copy of this view that has this name, too. */
  public DatasetView withName(String further) {
    List<String> all = new ArrayList<>(otherNames);
    all.add(further);
    return hasName(further) ? this : with(name, all, copies, allowedChanges);
  }

  /** Returns a copy of this view without this name, which must not be the only one. */
  public DatasetView withoutName(String unwanted) {
    List<String> left = new ArrayList<>(otherNames);
    left.add(0, name);
    left.remove(unwanted);
    return with(left.get(0), left.subList(1, left.size()), copies, allowedChanges);
  }

  public DatasetView withAllowedChanges(AllowedChanges allowed) {
    return with(name, otherNames, copies, allowed);
  }

  private DatasetView with(
      String newName, List<String> newOtherNames, int held, @Nullable AllowedChanges allowed) {
    return new DatasetView(
        id,
        newName,
        source,
        synthetic,
        storedAt,
        itemShape,
        classes,
        labels,
        trainingItems,
        validationItems,
        testItems,
        chunks,
        rawBytes,
        storedBytes,
        held,
        warnings,
        kind,
        classItems,
        newOtherNames,
        textColumns,
        numberLabel,
        learnedColumns,
        foldsLearnAll,
        tagLabel,
        version,
        allowed,
        submittedBy,
        boxLabel);
  }
}
