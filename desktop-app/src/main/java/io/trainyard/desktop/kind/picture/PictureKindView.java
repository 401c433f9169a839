package io.trainyard.desktop.kind.picture;

import io.trainyard.client.FileToClassify;
import io.trainyard.client.ModelsClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pictures, which are shown as they are stored. */
public final class PictureKindView implements KindView {
  private static final double PREVIEW_SIDE = 256;

  @Override
  public boolean isTable(Path file, DatasetView dataset) {
    return FileToClassify.hasTableName(file);
  }

  @Override
  public String describeItem(
      Translations texts, List<Integer> shape, @Nullable Integer columns, int textColumns) {
    return shape.size() < 2
        ? KindView.super.describeItem(texts, shape, columns, textColumns)
        : shape.get(1) + " × " + shape.get(0);
  }

  @Override
  public Optional<ItemDrawing> drawing(ItemSample item) {
    return item.png() == null ? Optional.empty() : Optional.of(PictureDrawing.of(item));
  }

  @Override
  public Optional<ItemDrawing> preview(Path file, ModelsClient models, Optional<String> model)
      throws IOException {
    return PicturePreview.of(file, PREVIEW_SIDE)
        .map(image -> new PictureDrawing(() -> image, "", String.valueOf(file.getFileName())));
  }
}
