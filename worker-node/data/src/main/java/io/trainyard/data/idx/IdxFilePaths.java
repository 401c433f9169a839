package io.trainyard.data.idx;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The files of an IDX dataset, each compressed with gzip or not. The test set is optional.
 *
 * @param name the name that the file of the training images had for the user
 */
public record IdxFilePaths(
    Path trainImages,
    Path trainLabels,
    @Nullable Path testImages,
    @Nullable Path testLabels,
    String name) {
  public IdxFilePaths {
    if ((testImages == null) != (testLabels == null)) {
      throw new IllegalArgumentException("test images and test labels must be given together");
    }
  }
}
