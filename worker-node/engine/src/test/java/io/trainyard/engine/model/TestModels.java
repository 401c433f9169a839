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

  /** Returns the predictions for items of unsigned bytes. */
  public static float[][] predict(TrainedModel model, List<byte[]> items) {
    return model.predict(items.stream().map(TestModels::numbers).toList());
  }

  public static void write(TrainedModel model, Path file) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      ModelFile.write(model, out);
    }
  }

  /** Scales an item of unsigned bytes to the floats from 0 to 1 that a network receives. */
  public static float[] numbers(byte[] item) {
    float[] numbers = new float[item.length];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = (item[i] & 0xFF) * (1f / 255f);
    }
    return numbers;
  }

  /** Reads a model with its optimizer's state, so that it can be trained further. */
  public static TrainedModel readWithState(Path file) throws IOException {
    TrainedModel model = ModelFile.readForPrediction(file);
    for (int i = 0; i < model.networks().size(); i++) {
      model.networks().get(i).restore(ModelFile.readState(file, i));
    }
    return model;
  }
}
