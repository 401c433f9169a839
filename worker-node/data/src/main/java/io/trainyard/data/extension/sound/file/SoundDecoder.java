package io.trainyard.data.extension.sound.file;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The decoder of one file. Damage ends it with any exception, as the libraries throw them. */
interface SoundDecoder {
  /** The next samples, as the mean of all channels; null after the last ones. */
  float @Nullable [] next() throws IOException;

  /** The samples in a second; known after the first ones. */
  int rate();
}
