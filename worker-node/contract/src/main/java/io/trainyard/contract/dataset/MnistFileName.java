package io.trainyard.contract.dataset;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The usual names of MNIST's four files, with and without gzip compression. */
public enum MnistFileName {
  TRAIN_IMAGES("train-images-idx3-ubyte"),
  TRAIN_LABELS("train-labels-idx1-ubyte"),
  TEST_IMAGES("t10k-images-idx3-ubyte"),
  TEST_LABELS("t10k-labels-idx1-ubyte");

  /** The folders from which a master downloads the files by default, separated by commas. */
  public static final String USUAL_MIRRORS =
      "https://storage.googleapis.com/cvdf-datasets/mnist/,"
          + "https://ossci-datasets.s3.amazonaws.com/mnist/";

  private final String plain;

  MnistFileName(String plain) {
    this.plain = plain;
  }

  /** The name of the compressed file, as mirrors use it. */
  public String packed() {
    return plain + ".gz";
  }

  /** Finds the file in a folder by any of its usual names, without checking its content. */
  public Optional<Path> in(Path folder) {
    String dotted = plain.replace("-idx", ".idx");
    return List.of(packed(), plain, dotted + ".gz", dotted).stream()
        .map(folder::resolve)
        .filter(Files::isRegularFile)
        .findFirst();
  }
}
