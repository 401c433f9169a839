package io.trainyard.desktop.shared.model;

import io.trainyard.system.file.FileNames;
import java.util.Locale;

/** The formats in which users can download a model. */
enum ModelFormat {
  /** For programs in most languages, without Trainyard and DL4J. */
  ONNX("-onnx.zip"),
  /** For Java programs with DL4J, and for training that continues. */
  DL4J(".zip");

  private final String ending;

  ModelFormat(String ending) {

    this.ending = ending;
  }

  /** The text that says where the file is and what it is for. */
  String savedKey() {
    return "models.saved." + name().toLowerCase(Locale.ROOT);
  }

  /** The name of the model, made safe for a file on each system. */
  String fileName(String name) {
    return FileNames.of(name) + ending;
  }
}
