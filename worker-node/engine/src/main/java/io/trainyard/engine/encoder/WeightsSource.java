package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.WeightsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Provides the files of encoders on this computer. */
@FunctionalInterface
public interface WeightsSource {
  /** Returns a verified copy of the file, which stays while this process runs. Blocking. */
  Path path(WeightsFile file) throws IOException;

  /** What is to be merged into the weights of the files. */
  default Optional<LoraAdapters> adapters() {
    return Optional.empty();
  }

  /** The same files for a model that may be fine-tuned. */
  default WeightsSource with(@Nullable LoraAdapters trained) {
    WeightsSource files = this;
    return new WeightsSource() {
      @Override
      public Path path(WeightsFile file) throws IOException {
        return files.path(file);
      }

      @Override
      public Optional<LoraAdapters> adapters() {
        return Optional.ofNullable(trained);
      }
    };
  }
}
