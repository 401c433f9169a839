package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.picture.PictureItemPreparer;
import io.trainyard.data.picture.PredictionItem;
import io.trainyard.data.series.SeriesItemPreparer;
import io.trainyard.data.table.TableItemPreparer;
import io.trainyard.engine.model.ModelProvenance;
import java.util.function.Function;

/** Finds out how the items of a model are converted. Blocking; thread-safe. */
final class ItemPreparers {
  /** Limits memory: an LSTM stores its state after each row. */
  private static final int MAX_ITEM_SIZE = 1_000_000;

  private final ModelPreparations preparations;

  /**
   * Creates the object.
   *
   * @param manifests finds a manifest by its id, or throws DATASET_NOT_FOUND
   */
  ItemPreparers(Function<String, DatasetManifest> manifests) {
    this.preparations = new ModelPreparations(manifests);
  }

  /** A new preparer for the items of one request. */
  ItemPreparer of(ModelProvenance provenance) {
    ItemShape shape = new ItemShape(provenance.itemShape());
    if (shape.size() > MAX_ITEM_SIZE) {
      throw new TrainyardException(
          ErrorCode.MODEL_TOO_LARGE,
          "The master accepts items of up to " + MAX_ITEM_SIZE + " numbers, not " + shape + ".");
    }
    Preparation preparation = preparations.of(provenance);
    if (preparation instanceof SeriesPreparation series) {
      return new SeriesItemPreparer(series);
    }
    return preparation instanceof TablePreparation table
        ? new TableItemPreparer(table)
        : new PictureItemPreparer(
            shape, (PicturePreparation) preparation, PredictionItem::convertHeif);
  }
}
