package io.trainyard.data.tags;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetErrors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What some cells of a column say about its tags.
 *
 * @param cells different ones
 */
public record TagSurvey(String column, Collection<String> cells) {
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

  /** A mark in fewer than one in so many of the cells with another one is part of a tag. */
  private static final int STRAY = 20;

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

  /** Returns the column that is to be read as tags, or throws the question for it. */
  public static TagSurvey choose(List<String> columns, Function<String, TagSurvey> survey) {
    List<TagSurvey> all = columns.stream().map(survey).toList();
    List<TagSurvey> looking = all.stream().filter(TagSurvey::looksLikeTags).toList();
    List<TagSurvey> named = all.stream().filter(TagSurvey::hasUsualName).toList();
    List<TagSurvey> both = looking.stream().filter(TagSurvey::hasUsualName).toList();
    List<TagSurvey> best =
        Stream.of(both, named, looking).filter(some -> !some.isEmpty()).findFirst().orElse(all);
    if (best.size() == 1) {
      return best.get(0);
    }
    throw DatasetErrors.missingOption(
            "label",
            "Which column has the tags? Name it with the option label (--label).",
            best.stream().map(TagSurvey::column).toList())
        .withReason(ReasonCode.CLASSES_UNCLEAR);
  }

  public boolean hasUsualName() {
    return NAMES.contains(column.toLowerCase(Locale.ROOT));
  }

  public TagLabel label() {
    return new TagLabel(column, separator());
  }

  private String separator() {
    long commas = cellsWith(",");
    long semicolons = cellsWith(";");
    if (isNoStray(cellsWith(TagLabel.JOINER), Math.max(commas, semicolons))) {
      return TagLabel.JOINER;
    }
    return isNoStray(semicolons, commas) ? ";" : ",";
  }

  private static boolean isNoStray(long cells, long others) {
    return cells >= others || (cells > 1 && STRAY * cells >= others);
  }

  private long cellsWith(String mark) {
    return cells.stream().filter(cell -> cell.contains(mark) && !TagCells.isList(cell)).count();
  }

  /**
   * Whether the cells combine the same words in different ways. Names such as "Smith, John" keep
   * each word in its place, the parts of sentences do not recur, and 1,5 is a number.
   */
  public boolean looksLikeTags() {
    if (combinations().allMatch(TagSurvey::isNumber)
        || cells.stream().allMatch(RANGE.asMatchPredicate())) {
      return false;
    }
    String separator = separator();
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
    return 2 * places.values().stream().mapToInt(List::size).sum() > all
        && combinations()
            .anyMatch(cell -> places.keySet().containsAll(TagCells.parse(cell, separator)));
  }

  private static boolean isNumber(String cell) {
    return !TagCells.isList(cell) && NUMBER.matcher(cell).matches();
  }

  /** The note for a column that was read as classes. */
  public String offer() {
    return ImportNote.LOOKS_LIKE_TAGS.sentence(Words.printable(column), example());
  }

  /** For a column that cannot be read as classes. */
  public TrainyardException refusal() {
    TrainyardException refusal =
        DatasetErrors.invalidOption(
            "predict", ReasonCode.LABEL_HAS_TAGS, Words.printable(column), example());
    return new TrainyardException(
        refusal.problem().withChoices(List.of(LabelKind.TAGS.word())), null);
  }

  private String example() {
    return Words.printable(combinations().findFirst().orElse(""));
  }

  private Stream<String> combinations() {
    String separator = separator();
    return cells.stream().filter(cell -> TagCells.parse(cell, separator).size() > 1);
  }
}
