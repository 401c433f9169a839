package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.picture.ink.KnownStyles;
import io.trainyard.engine.model.ModelProvenance;
import java.util.function.Function;

/**
 * Finds out how the items of a model are made, also if its file does not say it. Blocking;
 * thread-safe.
 *
 * @param manifests finds a manifest by its id, or throws DATASET_NOT_FOUND
 */
public record ModelPreparations(Function<String, DatasetManifest> manifests) {

  public Preparation of(ModelProvenance model) {
    if (model.preparation() == null && model.datasetId().equals(KnownStyles.MNIST_ID)) {
      return PicturePreparation.of(PicturePreparation.Fit.DRAWING).with(KnownStyles.MNIST);
    }
    Preparation known =
        model.preparation() == null && model.itemShape().size() == 1
            ? DataKinds.preparationOf(manifest(model.datasetId()))
            : model.preparation();
    return DataKinds.orPlain(known, model.itemShape(), model.labels());
  }

  private DatasetManifest manifest(String datasetId) {
    try {
      return manifests.apply(datasetId);
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.DATASET_NOT_FOUND) {
        throw e;
      }
      throw new TrainyardException(
          ErrorCode.DATASET_NOT_FOUND,
          "An older version trained this model. It stored the mean and deviation of each column"
              + " only with the dataset, which was removed. Import the dataset again, or train a"
              + " new model.",
          e);
    }
  }
}
