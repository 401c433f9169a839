package io.trainyard.client;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A file with items for a new version of a dataset.
 *
 * @param label the label of all its items; null if its folders name none
 */
public record AddedFile(Path path, @Nullable String label) {}
