package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.WeightsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Provides the files of encoders on this computer. */
@FunctionalInterface
public interface WeightsSource {
  /** Returns a verified copy of the file, which stays while this process runs. It may block. */
  Path path(WeightsFile file) throws IOException;

  /** Returns the adapters that must be merged into the weights of the files. */
  default Optional<LoraAdapters> adapters() {
    return Optional.empty();
  }

  /** Returns a source of the same files, with the adapters of a model if it is fine-tuned. */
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
