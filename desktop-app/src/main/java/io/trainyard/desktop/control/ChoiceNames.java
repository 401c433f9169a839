package io.trainyard.desktop.control;

import java.util.function.Function;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** Names the entries of a list from which the user selects, and into which nobody types. */
public final class ChoiceNames<T> extends StringConverter<T> {
  private final Function<T, String> name;

  public ChoiceNames(Function<T, String> name) {
    this.name = name;
  }

  @Override
  public String toString(@Nullable T entry) {
    return entry == null ? "" : name.apply(entry);
  }

  @Override
  public T fromString(String text) {
    throw new UnsupportedOperationException("The entry is selected from a list.");
  }
}
