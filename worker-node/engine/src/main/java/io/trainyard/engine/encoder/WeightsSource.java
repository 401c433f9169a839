package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.WeightsFile;
import java.io.IOException;
import java.nio.file.Path;

/** Provides the files of encoders on this computer. */
@FunctionalInterface
public interface WeightsSource {
  /** Returns a verified copy of the file, which stays while this process runs. Blocking. */
  Path path(WeightsFile file) throws IOException;
}
