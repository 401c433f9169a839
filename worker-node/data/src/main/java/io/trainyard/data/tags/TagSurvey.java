package io.trainyard.data.tags;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.DatasetErrors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What some cells of a column say about its tags.
 *
 * @param cells the different cells of the column
 * @param asked the separator that the user has named
 */
public record TagSurvey(String column, Collection<String> cells, @Nullable String asked) {
  /** What columns of tags are usually called. */
  private static final Set<String> NAMES =
      Set.of(
          "tags",
          "tag",
          "labels",
          "label",
          "genres",
          "categories",
          "topics",
          "keywords",
          "classes");

  /** A mark in fewer than one in this many of the cells with another one is part of a tag. */
  private static final int STRAY = 20;

  private static final int ENOUGH_COMBINATIONS = 10;

  /** These can also stand within one tag, so they are only proposed. */
  private static final List<String> OTHER_MARKS =
      List.of("/", "+", "&", " and ", "_", "-", ":", ".");

  /** Matches up to 20 words with blanks between them, but no sentence. */
  private static final Pattern WORDS = Pattern.compile("([^\\s\"]*[^\\s.!?:\"]( +|$)){0,20}");

  private static final Pattern RANGE = Pattern.compile("[\\[(][-\\d.]+, ?[-\\d.]+[])]");

  private static final Pattern NUMBER =
      Pattern.compile("\\D{0,3}(\\d{1,3}(,\\d{3})+(\\.\\d+)?|[\\d.]+(,\\d+)?)[^\\d,|;]{0,4}");

  /** The names in lower case under which these options look for tags. */
  public static Set<String> possibleColumns(UploadOptions options) {
    if (options.predict() != LabelKind.TAGS) {
      return Set.of();
    }
    String label = options.label();
    return label == null ? NAMES : Set.of(label.strip().toLowerCase(Locale.ROOT));
  }

  /** Returns the column with the tags, or one for each tag, or throws the question for them. */
  public static List<TagSurvey> choose(List<TagSurvey> all) {
    List<TagSurvey> looking = all.stream().filter(TagSurvey::looksLikeTags).toList();
    List<TagSurvey> named = all.stream().filter(TagSurvey::hasUsualName).toList();
    List<TagSurvey> both = looking.stream().filter(TagSurvey::hasUsualName).toList();
    // Short texts, too, combine words.
    List<TagSurvey> marked =
        looking.stream().filter(column -> !column.separator().equals(" ")).toList();
    List<TagSurvey> flags = FlagColumns.among(all);
    if (named.isEmpty() && marked.isEmpty() && !flags.isEmpty()) {
      return flags;
    }
    List<TagSurvey> best =
        Stream.of(both, named, marked, looking)
            .filter(some -> !some.isEmpty())
            .findFirst()
            .orElse(all);
    if (best.size() == 1) {
      return best;
    }
    throw DatasetErrors.unclearLabel(
        "Which column has the tags? Name it with the option label (--label).",
        best.stream().map(TagSurvey::column).toList());
  }

  public boolean hasUsualName() {
    return NAMES.contains(column.toLowerCase(Locale.ROOT));
  }

  public TagLabel label() {
    return new TagLabel(column, separator());
  }

  private String separator() {
    if (asked != null) {
      return asked;
    }
    if (hasVectors()) {
      return "";
    }
    if (combinations(",").findAny().isEmpty()
        && cellsWith(";") == 0
        && cells.stream().allMatch(cell -> cell.length() < 500 && WORDS.matcher(cell).matches())
        && combines(" ")
        && combinesFreely()) {
      return " ";
    }
    long commas = cellsWith(",");
    long semicolons = cellsWith(";");
    if (isNoStray(cellsWith(TagLabel.JOINER), Math.max(commas, semicolons))) {
      return TagLabel.JOINER;
    }
    return isNoStray(semicolons, commas) ? ";" : ",";
  }

  /** Names such as "Medium Low" or "Crime Fiction" have fewer combinations than words. */
  private boolean combinesFreely() {
    long words =
        combinations(" ").flatMap(cell -> TagCells.parse(cell, " ").stream()).distinct().count();
    return combinations(" ").count() >= Math.min(words, ENOUGH_COMBINATIONS);
  }

  /** Lists of the numbers 0 and 1 that are tags themselves would not all have one length. */
  private boolean hasVectors() {
    List<String> filled =
        cells.stream().map(String::strip).filter(cell -> !cell.isEmpty()).toList();
    return filled.stream().allMatch(TagCells::isVector)
        && filled.stream().allMatch(cell -> TagCells.flags(cell).size() > 1)
        && filled.stream().map(cell -> TagCells.flags(cell).size()).distinct().count() == 1;
  }

  private static boolean isNoStray(long cells, long others) {
    return cells >= others || (cells > 1 && STRAY * cells >= others);
  }

  private long cellsWith(String mark) {
    return cells.stream().filter(cell -> cell.contains(mark) && !TagCells.isList(cell)).count();
  }

  /**
   * Returns whether the cells combine the same words in different ways. Names such as "Smith, John"
   * keep each word in its place, the parts of sentences do not recur, and 1,5 is a number.
   */
  public boolean looksLikeTags() {
    return combines(separator());
  }

  private boolean combines(String separator) {
    if (combinations(separator).allMatch(TagSurvey::isNumber)
        || cells.stream().allMatch(cell -> cell.isEmpty() || RANGE.matcher(cell).matches())) {
      return false;
    }
    Map<String, List<List<Integer>>> places = new HashMap<>();
    for (String cell : cells) {
      List<String> tags = TagCells.parse(cell, separator);
      for (int at = 0; at < tags.size(); at++) {
        places
            .computeIfAbsent(tags.get(at), tag -> new ArrayList<>())
            .add(List.of(at, tags.size()));
      }
    }
    int all = places.values().stream().mapToInt(List::size).sum();
    places.values().removeIf(own -> new HashSet<>(own).size() == 1);
    int moving = places.values().stream().mapToInt(List::size).sum();
    return Shares.isMost(moving, all)
        && combinations(separator)
            .anyMatch(cell -> places.keySet().containsAll(TagCells.parse(cell, separator)));
  }

  private static boolean isNumber(String cell) {
    return !TagCells.isList(cell) && NUMBER.matcher(cell).matches();
  }

  /** Returns whether a cell has several tags, or the user said so, and not just denied blanks. */
  public boolean hasLists() {
    return (asked != null && !new TagSurvey(column, cells, null).separator().equals(" "))
        || combinations(separator()).findAny().isPresent();
  }

  /** Shows a guess about the separator, or that none was found. */
  public Optional<DataWarning> note() {
    String separator = separator();
    String name = Words.printable(column);
    if (separator.isEmpty()) {
      return Optional.of(DataWarning.of(ImportNote.TAGS_BY_PLACE, Map.of(), name));
    }
    if (asked == null && separator.equals(" ")) {
      return Optional.of(
          DataWarning.of(
              ImportNote.TAGS_BY_BLANKS,
              Map.of("tagSeparator", TagLabel.JOINER),
              name,
              example(" ")));
    }
    return OTHER_MARKS.stream()
        .filter(mark -> !hasLists() && combines(mark))
        .findFirst()
        .map(mark ->
            DataWarning.of(
                ImportNote.TAGS_NOT_SPLIT,
                Map.of("tagSeparator", mark),
                name,
                example(mark),
                mark));
  }

  /** Returns the note for a column that was read as classes. */
  public String offer() {
    return ImportNote.LOOKS_LIKE_TAGS.sentence(Words.printable(column), example(separator()));
  }

  /** Returns the error for a column that cannot be read as classes. */
  public TrainyardException refusal() {
    TrainyardException refusal =
        DatasetErrors.invalidOption(
            "predict", ReasonCode.LABEL_HAS_TAGS, Words.printable(column), example(separator()));
    return new TrainyardException(
        refusal.problem().withChoices(List.of(LabelKind.TAGS.word())), null);
  }

  private String example(String separator) {
    return Words.printable(combinations(separator).findFirst().orElse(""));
  }

  private Stream<String> combinations(String separator) {
    return cells.stream().filter(cell -> TagCells.parse(cell, separator).size() > 1);
  }

  /** Returns whether cells list several things, as the ids of an item's tags do. */
  public boolean hasMarks() {
    return Stream.of(",", ";", TagLabel.JOINER)
        .mapToLong(mark -> cells.stream().filter(cell -> cell.contains(mark)).count())
        .anyMatch(marked -> Shares.exceeds(marked, cells.size(), 10));
  }
}
