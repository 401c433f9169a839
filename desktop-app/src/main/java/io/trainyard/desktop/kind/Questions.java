package io.trainyard.desktop.kind;

import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Receives what the user asks the models that are tried. Use it on the JavaFX thread. */
public interface Questions {
  /** The image file is created on a background thread. */
  void askPicture(Supplier<byte[]> file);

  /** The cells are given by column name; an empty one is null. */
  void askRow(Map<String, @Nullable Object> cells);

  /** Removes the question and its answers. */
  void askNothing();
}
