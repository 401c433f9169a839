package io.trainyard.engine.model;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Shortcuts for tests of trained models. */
public final class TestModels {
  private TestModels() {}

  /** The answers for items of unsigned bytes. */
  public static float[][] predict(TrainedModel model, List<byte[]> items) {
    return model.predictNumbers(items.stream().map(TrainedModel::numbers).toList());
  }

  public static void write(TrainedModel model, Path file) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      ModelFile.write(model, out);
    }
  }
}
