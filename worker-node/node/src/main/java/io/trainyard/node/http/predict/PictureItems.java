package io.trainyard.node.http.predict;

import io.trainyard.data.kind.Item;
import io.trainyard.node.service.Predictor.ItemReader;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.ReadItem;
import io.trainyard.node.service.UploadedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Reads picture files one by one. Not thread-safe. */
final class PictureItems implements ItemReader {
  private final Iterator<UploadedFile> files;
  private final PredictionsQuery query;

  PictureItems(List<UploadedFile> files, PredictionsQuery query) {
    this.files = files.iterator();
    this.query = query;
  }

  Items toItems() {
    return new Items.Listed(Item.Picture.class, this);
  }

  @Override
  public Optional<ReadItem> next() {
    return files.hasNext() ? Optional.of(read(files.next())) : Optional.empty();
  }

  private ReadItem read(UploadedFile file) {
    return new ReadItem() {
      @Override
      public String name() {
        return file.name();
      }

      @Override
      public long bytes() {
        return 0;
      }

      @Override
      public Item content() throws IOException {
        return new Item.Picture(
            Files.size(file.path()), () -> readAll(file), query.invert(), query.fit());
      }
    };
  }

  private static byte[] readAll(UploadedFile file) {
    try {
      return Files.readAllBytes(file.path());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
