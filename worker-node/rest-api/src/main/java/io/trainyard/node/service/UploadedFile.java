package io.trainyard.node.service;

import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.kind.Item;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An uploaded file, staged on disk.
 *
 * @param name the user's name for the file, without unsafe characters
 */
public record UploadedFile(Path path, String name) {
  public DatasetFile asDatasetFile() {
    return DatasetFile.of(path, name);
  }

  /** The item in this file, which is read only when its bytes are needed. */
  public Item asPicture(PictureUse.Invert invert, PictureUse.Fit fit) throws IOException {
    return new Item.Picture(Files.size(path), this::bytes, invert, fit);
  }

  private byte[] bytes() {
    try {
      return Files.readAllBytes(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
