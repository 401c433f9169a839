package io.trainyard.desktop.shared.model;

import io.trainyard.client.ModelsClient;
import io.trainyard.client.PictureFile;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.kind.forecast.ForecastItems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The model calls of the cluster, which block. Tests override them. */
public class ModelApi {
  /** How many classes are returned for each of several pictures. */
  static final int CLASSES_SHOWN = 3;

  private final ClusterConnection connection;

  public ModelApi(ClusterConnection connection) {
    this.connection = connection;
  }

  public List<ModelView> list() {
    return models().list().models();
  }

  /** Classifies an image with the model of a run, or with its newest checkpoint. */
  Prediction predict(String runId, byte[] file) {
    return models().predict(runId, PictureFile.of(file));
  }

  /** Finds the objects in an image for all thresholds at once. */
  Prediction detect(String runId, byte[] file) {
    return models()
        .withThreshold(PredictedObjects.MIN_THRESHOLD)
        .predict(runId, PictureFile.of(file));
  }

  /** Classifies a row of a table, or the values of an item. */
  Prediction predict(String runId, ItemRequest item) {
    return models().predict(runId, item);
  }

  /** Classifies several image files. The answers are in the order of the files. */
  List<ItemPrediction> predictAll(String runId, List<Path> pictures) {
    return models()
        .predictPictures(runId, pictures, Invert.AUTO, Fit.AUTO, CLASSES_SHOWN)
        .predictions();
  }

  /** Saves the predictions for the items of a file as CSV, and returns notes about the file. */
  List<String> predictFile(String runId, Path file, Path answers, TransferProgress progress) {
    return models()
        .withRemarks()
        .withProbabilities()
        .predictTable(runId, file, answers, progress)
        .notes();
  }

  /** The training pictures that are most like an image; empty for a model without an encoder. */
  List<AssessedItem.Place> similar(String runId, byte[] picture) {
    return models().similar(runId, PictureFile.of(picture)).pictures();
  }

  Explanation explain(String runId, byte[] picture, int step) {
    return connection.client().explanations().explain(runId, PictureFile.of(picture), null, step);
  }

  Explanation explain(String runId, ItemRequest item, int step) {
    return connection.client().explanations().explain(runId, item, null, step);
  }

  LayerImages activations(String runId, byte[] picture) {
    return connection.client().explanations().activations(runId, PictureFile.of(picture));
  }

  /** A sound file as the model hears it. */
  HeardClip clip(String runId, byte[] file) {
    return models().clip(runId, file);
  }

  ModelDetails details(String runId) {
    ModelInputs inputs = models().inputs(runId);
    RunView run = connection.client().runs().find(runId);
    String table = KindViews.itemsOf(inputs.preparation()).startsWithRow() ? run.datasetId() : null;
    return new ModelDetails(
        inputs,
        run.result() == null ? List.of() : classes(runId),
        table == null ? Map.of() : firstRow(table));
  }

  private Map<String, String> firstRow(String dataset) {
    try {
      return connection
          .client()
          .datasets()
          .items(dataset, "training", List.of(0L))
          .samples()
          .stream()
          .flatMap(sample -> Stream.ofNullable(sample.cells()))
          .findFirst()
          .orElse(Map.of());
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.DATASET_NOT_FOUND) {
        throw e;
      }
      return Map.of();
    }
  }

  /** Returns the accuracy of each class on the items of the verdict. */
  private List<ClassAccuracy> classes(String runId) {
    return models().assessment(runId, 0, 0).current().classes().stream()
        .map(one -> new ClassAccuracy(one.name(), one.items(), one.correct(), one.predicted()))
        .toList();
  }

  /** What a run has changed since the run that it comes from; null if there is no such run. */
  RunChanges.@Nullable Effect effect(String runId) {
    return connection.client().runs().changes(runId).effect();
  }

  Improvement improvement(String runId, Optional<String> since) {
    return models().improvement(runId, since.orElse(null));
  }

  /** Saves the forecast of all series from the model's own history as CSV. */
  public void forecast(String runId, Path file) {
    models().predictTable(runId, ForecastItems.ownHistory(), file, TransferProgress.NONE);
  }

  void download(String modelId, ModelFormat format, Path destination, TransferProgress progress) {
    switch (format) {
      case DL4J -> models().downloadWithEncoder(modelId, destination, progress);
      case ONNX -> models().downloadOnnx(modelId, destination, progress);
    }
  }

  void label(String runId, String label) {
    models().label(runId, label);
  }

  void unlabel(String runId, String label) {
    models().unlabel(runId, label);
  }

  void remove(String runId) {
    models().remove(runId);
  }

  private ModelsClient models() {
    return connection.client().models();
  }
}
