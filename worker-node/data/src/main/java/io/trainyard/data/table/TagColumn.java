package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.UnclearLabelException;
import io.trainyard.data.tags.TagSurvey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the column of a table that has tags. */
final class TagColumn {
  private TagColumn() {}

  static TagSurvey find(ProfiledTable table, UploadOptions options) {
    return named(table, options)
        .orElseGet(() -> TagSurvey.choose(table.layout().names(), name -> survey(table, name)));
  }

  static UploadOptions asLabel(TagLabel tags, UploadOptions options) {
    Map<String, String> fields = options.fields();
    fields.put("label", tags.column());
    return UploadOptions.of(fields);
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
            .map(name -> survey(table, name))
            .filter(
                column ->
                    column.hasUsualName() || column.column().equals(names.get(names.size() - 1)));
    return named(table, options)
        .map(Stream::of)
        .orElse(likely)
        .filter(TagSurvey::looksLikeTags)
        .findFirst()
        .map(TagSurvey::refusal)
        .orElse(refusal);
  }

  private static Optional<TagSurvey> named(ProfiledTable table, UploadOptions options) {
    Stream<String> used =
        options.columnUses().entrySet().stream()
            .filter(use -> use.getValue() == ColumnUse.CLASS)
            .map(Map.Entry::getKey);
    return Stream.concat(Stream.ofNullable(options.label()), used)
        .findFirst()
        .map(name -> survey(table, name));
  }

  private static TagSurvey survey(ProfiledTable table, String name) {
    int column = ColumnDetection.find(table.layout(), "label", name);
    return new TagSurvey(
        table.layout().names().get(column), table.profiles().get(column).someTexts());
  }
}
