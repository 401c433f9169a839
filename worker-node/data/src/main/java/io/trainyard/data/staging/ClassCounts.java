package io.trainyard.data.staging;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The number of items of each class. Nobody changes the arrays.
 *
 * @param testItems with tags, the items of the classes need not add up to it
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ClassCounts(List<String> names, long[] training, long[] test, long testItems) {
  private static final int MAX_NAMED = 10;
  private static final int MAX_IMBALANCE = 10;

  public ClassCounts {
    names = List.copyOf(names);
  }

  /** Takes the numbers of training and test items of each class, in the order of the names. */
  public static ClassCounts of(List<String> names, long[] training, long[] test) {
    return new ClassCounts(names, training, test, Arrays.stream(test).sum());
  }

  public List<ClassCount> counts() {
    return IntStream.range(0, names.size())
        .mapToObj(i -> new ClassCount(names.get(i), training[i], test[i]))
        .toList();
  }

  /** Throws INVALID_DATASET if there are no training items or all of them have the same class. */
  void checkTrainable() {
    long seen = Arrays.stream(training).filter(count -> count > 0).count();
    if (seen == 0) {
      throw DatasetErrors.invalidFile("The dataset has no training items.");
    }
    if (seen == 1) {
      throw DatasetErrors.invalidFile(ReasonCode.ONE_CLASS, trained().get(0));
    }
  }

  /**
   * Throws INVALID_DATASET if a split by time or by groups leaves only one class to train on.
   * Otherwise warns of the classes that it leaves only in the test data.
   */
  public Optional<DataWarning> checkSplit() {
    checkTrainable();
    return onlyTested();
  }

  private List<String> trained() {
    return IntStream.range(0, names.size())
        .filter(i -> training[i] > 0)
        .mapToObj(names::get)
        .toList();
  }

  /** Returns warnings for classes that cannot be both trained on and tested. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    onlyTested().map(DataWarning::sentence).ifPresent(warnings::add);
    List<String> single =
        IntStream.range(0, names.size())
            .filter(i -> training[i] == 1 && test[i] == 0)
            .mapToObj(names::get)
            .toList();
    ImportNote note =
        single.size() == 1 ? ImportNote.CLASS_WITH_ONE_ITEM : ImportNote.CLASSES_WITH_ONE_ITEM;
    NamingNotes.of(note, single, MAX_NAMED).ifPresent(warnings::add);
    imbalance().ifPresent(warnings::add);
    return warnings;
  }

  public Optional<DataWarning> onlyTested() {
    List<String> untrained = new ArrayList<>(names);
    untrained.removeAll(trained());
    return untrained.isEmpty()
        ? Optional.empty()
        : Optional.of(
            DataWarning.of(
                ImportNote.CLASSES_ONLY_TESTED, Map.of(), Words.some(untrained, MAX_NAMED)));
  }

  /** Returns a warning if some classes have far fewer items than the largest one. */
  public Optional<String> imbalance() {
    long largest = Arrays.stream(training).max().orElse(0);
    int[] rare =
        IntStream.range(0, names.size())
            .filter(i -> training[i] > 0 && training[i] * MAX_IMBALANCE < largest)
            .toArray();
    if (rare.length == 0) {
      return Optional.empty();
    }
    return Optional.of(
        rare.length == 1
            ? ImportNote.RARE_CLASS.sentence(
                names.get(rare[0]), training[rare[0]], Arrays.stream(training).sum())
            : ImportNote.RARE_CLASSES.sentence(
                Words.some(Arrays.stream(rare).mapToObj(names::get).toList(), MAX_NAMED)));
  }
}
