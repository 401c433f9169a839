package io.trainyard.client;

import io.trainyard.contract.dataset.UploadOptions;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A dataset to upload: its name, its files and the options for reading them. */
public record NewDataset(String name, Content content, UploadOptions options) {

  /** The files, by format. Without a test set, the master holds out some items for testing. */
  public sealed interface Content {
    /** IDX files, compressed with gzip or not. */
    record Idx(Split training, Optional<Split> test) implements Content {}

    /** Tables, such as CSV or XLSX files. */
    record Table(Path table, Optional<Path> test) implements Content {}

    /** Zip archives or folders that contain a folder of pictures for each class. */
    record Pictures(Path pictures, Optional<Path> test) implements Content {}
  }

  /** An IDX file of images and the one of their labels. */
  public record Split(Path images, Path labels) {}

  /** Creates a dataset of IDX files, with both or none of the test files. */
  public static NewDataset of(
      String name, Path images, Path labels, @Nullable Path testImages, @Nullable Path testLabels) {
    if ((testImages == null) != (testLabels == null)) {
      throw new IllegalArgumentException("Test images and test labels must be given together.");
    }
    Optional<Split> test =
        testImages == null || testLabels == null
            ? Optional.empty()
            : Optional.of(new Split(testImages, testLabels));
    return new NewDataset(
        name, new Content.Idx(new Split(images, labels), test), UploadOptions.NONE);
  }

  /** Returns a copy with other options for reading the files. */
  public NewDataset with(UploadOptions how) {
    return new NewDataset(name, content, how);
  }
}
