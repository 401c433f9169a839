package io.trainyard.contract.dataset;

import java.util.List;
import java.util.Map;

/**
 * A warning about data that can make a model look better than it is.
 *
 * @param code the name of an {@link ImportNote}
 * @param values what the sentence contains, in its order
 * @param sentence as it stands among the warnings of the preview
 * @param options the form fields that the sentence proposes; an empty value removes the field.
 *     Empty if no option helps
 */
public record DataWarning(
    String code, List<Object> values, String sentence, Map<String, String> options) {
  public DataWarning {
    values = List.copyOf(values);
    options = Map.copyOf(options);
  }

  public static DataWarning of(ImportNote note, Map<String, String> options, Object... values) {
    return new DataWarning(note.name(), List.of(values), note.sentence(values), options);
  }

  /** The options of the upload with the proposed change. */
  public UploadOptions applyTo(UploadOptions present) {
    return present.with(options);
  }
}
