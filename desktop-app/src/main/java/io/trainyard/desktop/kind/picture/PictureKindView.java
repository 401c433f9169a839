package io.trainyard.desktop.kind.picture;

import io.trainyard.client.FileToClassify;
import io.trainyard.client.ModelsClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.text.Translations;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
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

  /** Draws the image of an item, keeping its proportions. */
  private record PictureDrawing(Supplier<Image> image, String label, String name)
      implements ItemDrawing {
    static PictureDrawing of(ItemSample item) {
      return new PictureDrawing(
          () -> new Image(new ByteArrayInputStream(item.picture())),
          item.label(),
          Objects.requireNonNullElse(item.file(), item.label()));
    }

    @Override
    public Node tile(Translations texts) {
      ImageView view = fitted(2 * TILE_HEIGHT, TILE_HEIGHT);
      // Smoothing would blur small images when they are enlarged.
      view.setSmooth(view.getImage().getHeight() > TILE_HEIGHT);
      view.setAccessibleText(label);
      Tooltip.install(view, new Tooltip(name));
      return view;
    }

    @Override
    public Node square(Translations texts, double side) {
      return fitted(side, side);
    }

    private ImageView fitted(double width, double height) {
      ImageView view = new ImageView(image.get());
      view.setPreserveRatio(true);
      view.setFitWidth(width);
      view.setFitHeight(height);
      return view;
    }
  }
}
