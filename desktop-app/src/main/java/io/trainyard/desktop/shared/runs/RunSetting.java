package io.trainyard.desktop.shared.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.text.LocalFormats;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A setting in which runs can differ, such as the dataset or a hyperparameter. Immutable.
 *
 * @param id does not depend on the language
 * @param value the value of a run; null if its model type does not have the setting
 * @param format formats a value
 */
public record RunSetting(
    String id,
    String label,
    Function<RunView, @Nullable Object> value,
    Function<Object, String> format) {

  public String text(@Nullable Object given) {
    return given == null ? LocalFormats.NONE : format.apply(given);
  }

  public String textOf(RunView run) {
    return text(value.apply(run));
  }
}
