package io.trainyard.desktop.kind;

import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemRequest;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.image.Image;
import org.jspecify.annotations.Nullable;

/** Receives what the user asks the models that are tried. Use it on the JavaFX thread. */
public interface Questions {
  /** Asks about a picture or another file that is one item. It is created in the background. */
  void askFile(Supplier<byte[]> file);

  /** Asks detectors about a picture. {@code shown} is null if this computer cannot draw it. */
  default void askObjects(Supplier<byte[]> file, @Nullable Image shown) {
    askFile(file);
  }

  /** Asks about a row, or about the values of an item. */
  void askItem(ItemRequest item);

  void askNothing();

  /** Has the cluster decode a sound file for the model that is tried now. The function blocks. */
  Function<byte[], HeardClip> clipDecoder();
}
