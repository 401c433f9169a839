package io.trainyard.data.staging;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.table.cell.WordIndex;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Numbers classes in the order in which they appear. Afterwards it sorts them, so that their final
 * numbers do not depend on the order of the items: numbers by size, other names alphabetically. Not
 * thread-safe.
 */
public final class ClassNumbering {
  public static final int MAX_CLASSES = 1000;
  private static final int MAX_NAME_LENGTH = 80;
  private static final int MAX_NAMED = 5;

  private static final Comparator<String> BY_SIZE =
      Comparator.<String, BigDecimal>comparing(BigDecimal::new)
          .thenComparing(Comparator.naturalOrder());

  private final Map<String, Integer> numbers = new LinkedHashMap<>();
  private final Map<String, List<String>> spellings = new LinkedHashMap<>();
  private final Map<String, String> byLook = new HashMap<>();
  private boolean merging;

  /** Whether later names that are {@linkplain #similarNames similar} count as the first of them. */
  public void mergeSimilar(boolean merge) {
    merging = merge;
  }

  /**
   * Returns the number of a class in the order of appearance. Names that look the same are one
   * class.
   *
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if there are more than
   *     {@value #MAX_CLASSES} classes
   */
  public int numberOf(String written) {
    String composed = Normalizer.normalize(written, Normalizer.Form.NFC);
    String name =
        numbers.containsKey(composed)
            ? composed
            : byLook.computeIfAbsent(WordIndex.visible(composed), _ -> composed);
    if (merging) {
      List<String> group = spellings.computeIfAbsent(key(name), _ -> new ArrayList<>());
      if (!group.contains(name)) {
        group.add(name);
      }
      name = group.get(0);
    }
    Integer known = numbers.get(name);
    if (known != null) {
      return known;
    }
    if (numbers.size() == MAX_CLASSES) {
      throw DatasetErrors.invalidOption("label", ReasonCode.TOO_MANY_CLASSES, MAX_CLASSES);
    }
    numbers.put(name, numbers.size());
    return numbers.size() - 1;
  }

  public static boolean isValidName(String name) {
    return !name.isBlank()
        && name.length() <= MAX_NAME_LENGTH
        && name.codePoints().allMatch(Words::isPrintable);
  }

  public List<String> sortedNames() {
    List<String> names = new ArrayList<>(numbers.keySet());
    boolean allNumbers = names.stream().allMatch(ClassNumbering::isNumber);
    names.sort(allNumbers ? BY_SIZE : Comparator.naturalOrder());
    return names;
  }

  /**
   * Returns groups such as "Cat / cat" of names that differ only in letter case or a final period.
   * Single letters are left out, because a and A are two classes of handwriting.
   */
  public List<String> similarNames() {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    for (String name : sortedNames()) {
      groups.computeIfAbsent(key(name), _ -> new ArrayList<>()).add(name);
    }
    return joined(groups);
  }

  /** Returns warnings that name the classes that are similar, or were merged. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    NamingNotes.of(ImportNote.SIMILAR_CLASSES, similarNames(), MAX_NAMED).ifPresent(warnings::add);
    NamingNotes.of(ImportNote.CLASSES_MERGED, joined(spellings), MAX_NAMED)
        .ifPresent(warnings::add);
    return warnings;
  }

  /** Returns the form of a name that is equal for names that can be merged. */
  public static String key(String name) {
    String word = name.replaceFirst("\\.$", "");
    return word.length() > 1 ? word.toLowerCase(Locale.ROOT) : word;
  }

  private static List<String> joined(Map<String, List<String>> groups) {
    return groups.values().stream()
        .filter(group -> group.size() > 1)
        .map(group -> String.join(" / ", group))
        .toList();
  }

  /** For each number by appearance, the class's final number. */
  public int[] sortedPositions() {
    List<String> ordered = sortedNames();
    return numbers.keySet().stream().mapToInt(ordered::indexOf).toArray();
  }

  private static boolean isNumber(String name) {
    return name.length() <= 20 && name.matches("[+-]?\\d+(\\.\\d+)?");
  }
}
