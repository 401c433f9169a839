package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.desktop.label.LabelPresenters;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The change of an upload's options that one of its warnings proposes.
 *
 * @param key of the button's text
 * @param mends false if the data is handled well already, and the change only takes that back
 */
public record WarningRemedy(String key, boolean mends, UnaryOperator<UploadOptions> change) {
  /** Returns nothing if no option helps. */
  public static Optional<WarningRemedy> of(String sentence, UploadPreview preview) {
    return ImportNote.find(sentence).flatMap(found -> of(found, sentence, preview));
  }

  private static Optional<WarningRemedy> of(
      ImportNote.Found found, String sentence, UploadPreview preview) {
    ImportNote note = found.note();
    Optional<LabelKind> kind = LabelPresenters.proposedBy(note);
    UnaryOperator<UploadOptions> change =
        switch (note) {
          case SIMILAR_CLASSES -> options -> with(options, "mergeClasses", "true");

          case FILES_APART -> options -> with(options, "joinFiles", "true");
          case LABEL_GUESSED ->
              options ->
                  ColumnChoice.with(
                      options, preview, found.values().get(1).toString(), ColumnRole.CLASS);
          default ->
              kind.isPresent()
                  ? options -> ColumnChoice.predicting(options, preview, kind.get())
                  : proposedBy(sentence, preview);
        };
    return Optional.ofNullable(change)
        .map(known ->
            new WarningRemedy("datasets.remedy." + note.name(), !note.onlyInforms(), known));
  }

  private static @Nullable UnaryOperator<UploadOptions> proposedBy(
      String sentence, UploadPreview preview) {
    return preview.dataWarnings().stream()
        .filter(warning -> warning.sentence().equals(sentence) && !warning.options().isEmpty())
        .<UnaryOperator<UploadOptions>>map(warning -> warning::applyTo)
        .findFirst()
        .orElse(null);
  }

  public static UploadOptions with(UploadOptions options, String field, String value) {
    Map<String, String> fields = options.fields();
    fields.put(field, value);
    return UploadOptions.of(fields);
  }
}
