package io.trainyard.desktop.kind.all;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.forecast.ForecastItems;
import io.trainyard.desktop.kind.forecast.ForecastKindView;
import io.trainyard.desktop.kind.picture.PictureItems;
import io.trainyard.desktop.kind.picture.PictureKindView;
import io.trainyard.desktop.kind.recording.RecordingItems;
import io.trainyard.desktop.kind.recording.RecordingKindView;
import io.trainyard.desktop.kind.sound.SoundItems;
import io.trainyard.desktop.kind.sound.SoundKindView;
import io.trainyard.desktop.kind.table.TableItems;
import io.trainyard.desktop.kind.table.TableKindView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the kinds of data. Nothing else in the window asks which kind it has. */
public final class KindViews {

  private KindViews() {}

  /** The view for the kind that a dataset or the preview of an upload names. */
  public static KindView of(String manifestKind) {
    return of(DatasetKind.named(manifestKind));
  }

  private static KindView of(DatasetKind kind) {
    return switch (kind) {
      case TABLE -> new TableKindView();
      case PICTURE -> new PictureKindView();
      case SERIES -> new RecordingKindView();
      case SOUND -> new SoundKindView();
      case FORECAST -> new ForecastKindView();
    };
  }

  /** What a model takes. One without a preparation takes drawings, like those of MNIST. */
  public static ModelItems itemsOf(@Nullable Preparation preparation) {
    return switch (preparation) {
      case null -> new PictureItems(true, false);
      case TablePreparation table -> new TableItems(table);
      case PicturePreparation picture ->
          new PictureItems(
              picture.fit() == PicturePreparation.Fit.DRAWING, LabelKind.of(picture).hasBoxes());
      case SeriesPreparation series -> new RecordingItems(series);
      case ForecastPreparation forecast -> new ForecastItems(forecast);
      case SoundPreparation sound -> new SoundItems(sound.samples());
    };
  }

  /** Returns nothing if the item is shown as a row of cells. */
  public static Optional<ItemDrawing> drawing(ItemSample item) {
    return Stream.of(DatasetKind.values())
        .flatMap(kind -> of(kind).drawing(item).stream())
        .findFirst();
  }

  /** Whether these items are drawn, and not shown as rows of cells. */
  public static boolean areDrawn(List<ItemSample> items) {
    return items.stream().anyMatch(item -> drawing(item).isPresent());
  }
}
