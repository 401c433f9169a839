package io.trainyard.data.table;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.heuristics.AskedColumns;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnProfile;
import io.trainyard.data.table.column.UnclearLabelException;
import io.trainyard.data.tags.FlagColumns;
import io.trainyard.data.tags.TagSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the column of a table that has tags. */
final class TagColumn {
  private TagColumn() {}

  /**
   * Returns the column with the tags, or one column for each tag.
   *
   * @param added the label that a preview shows for the latter, and that a client may send back
   */
  static List<TagSurvey> find(ProfiledTable table, UploadOptions options, String added) {
    List<TagSurvey> all =
        table.layout().names().stream().map(name -> survey(table, name, options)).toList();
    String label = Objects.requireNonNullElse(options.label(), "");
    if (table.layout().find(List.of(label))[0] < 0) {
      List<TagSurvey> flags =
          label.equals(added) ? FlagColumns.among(all) : FlagColumns.named(label, all);
      if (!flags.isEmpty()) {
        return flags;
      }
    }
    return named(table, options).map(List::of).orElseGet(() -> TagSurvey.choose(all));
  }

  /** Returns a refusal that offers tags if the label was the trouble and looks like them. */
  static TrainyardException offeredIn(
      TrainyardException refusal, ProfiledTable table, UploadOptions options) {
    String field = refusal.problem().field();
    if (options.predict() != null
        || !"label".equals(field)
        || refusal instanceof UnclearLabelException) {
      return refusal;
    }
    List<String> names = table.layout().names();
    Stream<TagSurvey> likely =
        names.stream()
            .map(name -> survey(table, name, options))
            .filter(column -> column.hasUsualName() || column.column().equals(names.getLast()));
    return named(table, options)
        .map(Stream::of)
        .orElse(likely)
        .filter(TagSurvey::looksLikeTags)
        .findFirst()
        .map(TagSurvey::refusal)
        .orElse(refusal);
  }

  private static Optional<TagSurvey> named(ProfiledTable table, UploadOptions options) {
    return AskedColumns.label(options).map(name -> survey(table, name, options));
  }

  private static TagSurvey survey(ProfiledTable table, String name, UploadOptions options) {
    int column = ColumnDetection.find(table.layout(), "label", name);
    ColumnProfile profile = table.profiles().get(column);
    List<String> cells = new ArrayList<>(profile.someTexts());
    if (profile.gaps() > 0) {
      cells.add("");
    }
    return new TagSurvey(table.layout().names().get(column), cells, options.tagSeparator());
  }
}
