package io.trainyard.desktop.page.models;

import io.trainyard.contract.internal.file.FileNames;

/** The formats in which users can download a model. */
enum ModelFormat {
  /** For programs in most languages, without Trainyard and DL4J. */
  ONNX("models.save.onnx", "models.saved.onnx", "-onnx.zip"),
  /** For Java programs with DL4J, and for training that continues. */
  DL4J("models.save.dl4j", "models.saved.dl4j", ".zip");

  private final String titleKey;
  private final String savedKey;
  private final String ending;

  ModelFormat(String titleKey, String savedKey, String ending) {
    this.titleKey = titleKey;
    this.savedKey = savedKey;
    this.ending = ending;
  }

  String titleKey() {
    return titleKey;
  }

  /** The text that says where the file is and what it is for. */
  String savedKey() {
    return savedKey;
  }

  /** The name of the model, made safe for a file on each system. */
  String fileName(String name) {
    return FileNames.of(name) + ending;
  }
}
