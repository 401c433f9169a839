package io.trainyard.desktop.kind.recording;

import io.trainyard.client.ModelsClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recordings, which are shown as a curve for each channel. */
public final class RecordingKindView implements KindView {

  @Override
  public String describeItem(
      Translations texts, List<Integer> shape, @Nullable Integer columns, int textColumns) {
    return texts.get("datasets.recordingShape", shape.get(0), shape.get(1));
  }

  @Override
  public Optional<ItemDrawing> drawing(ItemSample item) {
    return Optional.ofNullable(item.recording()).map(RecordingDrawing::new);
  }

  @Override
  public boolean isTable(Path file, DatasetView dataset) {
    return true;
  }

  @Override
  public Optional<ItemDrawing> preview(Path file, ModelsClient models, Optional<String> model)
      throws IOException {
    SeriesPreparation series =
        model
            .map(run -> models.inputs(run).preparation())
            .filter(SeriesPreparation.class::isInstance)
            .map(SeriesPreparation.class::cast)
            .orElse(null);
    return series == null ? Optional.empty() : new RecordingItems(series).drawing(file);
  }
}
