package io.trainyard.node.master;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.OnnxRefusedException;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.ModelWithoutItems;
import io.trainyard.engine.novelty.ColumnRanges;
import io.trainyard.engine.novelty.ColumnRangesFitter;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.novelty.RareCategories;
import io.trainyard.engine.onnx.ModelWithEncoderExport;
import io.trainyard.engine.onnx.OnnxPackage;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.dataset.stored.StoredItems;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts stored models to ONNX, with their parameters in temporary files, so that a large model
 * takes no memory. Blocking; safe for use by any thread.
 *
 * @param preparations finds out how a model's items are made, also if its file does not say it
 * @param datasets gives the items of a dataset by its id; empty if it has been removed
 */
public record StoredModelOnnxWriter(
    StoredFiles files,
    Function<ModelProvenance, Preparation> preparations,
    WeightsSource weights,
    Function<String, Optional<StoredItems>> datasets)
    implements ModelService.OnnxWriter {
  private static final String RARE_CATEGORIES_UNKNOWN =
      "This model does not know which of its categories are so rare that they could point to a"
          + " person, and its dataset is not stored. Import the dataset, or train the model again.";

  @Override
  public void write(String modelId, @Nullable Double threshold, OutputStream out)
      throws IOException {
    ModelParameters model =
        withoutRareCategories(withFile(modelId, ModelFile::readParameters))
            .withThreshold(threshold);
    WeightsSource own =
        model.provenance().tunedEncoder().isEmpty()
            ? weights
            : withFile(modelId, file -> weights.with(ModelFile.readAdapters(file)));
    OnnxPackage.write(model, preparations.apply(model.provenance()), own, out);
  }

  @Override
  public boolean writeWithEncoder(String modelId, OutputStream out) throws IOException {
    return withFile(
        modelId,
        file -> {
          ModelProvenance provenance = ModelFile.check(file);
          // Plain DL4J cannot decode boxes, so the README of a detector refers to the ONNX export.
          if (provenance.embedding().isEmpty() || provenance.label().kind().hasBoxes()) {
            return false;
          }
          try {
            ModelWithEncoderExport.write(file, preparations.apply(provenance), weights, out);
            return true;
          } catch (OnnxRefusedException noEncoderGraph) {
            // The download of such a model is its stored file.
            return false;
          }
        });
  }

  @Override
  public boolean writeWithoutItems(String modelId, OutputStream out) throws IOException {
    return withFile(modelId, file -> ModelWithoutItems.write(file, modelId, out));
  }

  private ModelParameters withoutRareCategories(ModelParameters model) {
    ModelProvenance provenance = model.provenance();
    TablePreparation table =
        Optional.ofNullable(provenance.preparation())
            .flatMap(Preparation::tableWithCategories)
            .orElse(null);
    if (table == null) {
      return model;
    }
    List<Integer> rare =
        Optional.ofNullable(model.familiarity())
            .map(NoveltyDetector::columns)
            .map(ColumnRanges::rareFeatures)
            .or(() -> datasets.apply(provenance.datasetId()).map(rows -> countRare(table, rows)))
            .orElseThrow(() -> new OnnxRefusedException(RARE_CATEGORIES_UNKNOWN));
    return model.with(provenance.withPreparation(RareCategories.hiddenIn(table, Set.copyOf(rare))));
  }

  /** Older models do not know their rare categories, but their dataset does. */
  private static List<Integer> countRare(TablePreparation table, StoredItems rows) {
    ColumnRangesFitter counts = new ColumnRangesFitter(table.inputs());
    float[] item = new float[table.itemSize()];
    for (int at = 0; at < rows.count(); at++) {
      rows.content(at).asFloatBuffer().get(item);
      counts.add(item);
    }
    return counts.rareFeatures();
  }

  private <T> T withFile(String modelId, IOFunction<Path, T> use) throws IOException {
    return files.withCopy(modelId, use).orElseThrow(() -> ModelService.fileMissing(modelId));
  }
}
