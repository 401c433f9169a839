package io.trainyard.node.service;

import io.trainyard.contract.dataset.UploadOptions;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Uploaded files that become a dataset.
 *
 * @param ask whether an unclear label is a question even if it can be guessed
 * @param submittedBy the name of a person; null for the host
 */
public record DatasetUpload(
    String name,
    Content content,
    UploadOptions options,
    boolean ask,
    @Nullable String submittedBy) {

  public sealed interface Content {
    /**
     * IDX files, compressed with gzip or not.
     *
     * @param testImages must come with {@code testLabels}, or both are null
     * @param name the uploader's name for the file of the training images
     */
    record Idx(
        Path trainImages,
        Path trainLabels,
        @Nullable Path testImages,
        @Nullable Path testLabels,
        String name)
        implements Content {}

    /** A table and, optionally, a test table with the same columns. */
    record Csv(UploadedFile table, @Nullable UploadedFile test) implements Content {}

    /** A zip archive with a folder of pictures for each class and, optionally, one for testing. */
    record Pictures(UploadedFile archive, @Nullable UploadedFile test) implements Content {}
  }
}
