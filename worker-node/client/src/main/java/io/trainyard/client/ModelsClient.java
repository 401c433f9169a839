package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.client.http.Multipart;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.ItemsRequest;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.SimilarPictures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import okhttp3.Headers;
import org.jspecify.annotations.Nullable;

/** Requests about models. Blocking; thread-safe; failures are TrainyardExceptions. */
public final class ModelsClient {
  /** This is longer than the master's own time limit. */
  private static final Duration PREDICTION = Duration.ofSeconds(40);

  private static final Duration MANY_PREDICTIONS = Duration.ofHours(6);

  /** How many pictures one request can have. */
  public static final int MAX_PICTURES = 1000;

  private static final String PROBABILITIES = "probabilities";

  private final Calls calls;

  /** Query parameters of predictions. */
  private final Map<String, Object> options;

  ModelsClient(Calls calls) {
    this(calls, Map.of());
  }

  private ModelsClient(Calls calls, Map<String, Object> options) {
    this.calls = calls;
    this.options = options;
  }

  private ModelsClient with(String option, @Nullable Object value) {
    Map<String, Object> all = new HashMap<>(options);
    all.compute(option, (name, before) -> value);
    return new ModelsClient(calls, all);
  }

  /**
   * Returns a client whose predictions refuse each row with a cell that is missing, cannot be read
   * or has another unit.
   */
  public ModelsClient strict() {
    return with("strict", true);
  }

  /** A client that says whether 03/04/2026 is the third of April, where the rows leave it open. */
  public ModelsClient dayFirst(boolean dayFirst) {
    return with("dayFirst", dayFirst);
  }

  /** A client that names the encoding of table files, instead of leaving it to detection. */
  public ModelsClient encoding(String name) {
    return with("encoding", name);
  }

  /**
   * A client whose CSV files of predictions have the columns unfamiliar and notes after the answer.
   */
  public ModelsClient withRemarks() {
    return with("remarks", true);
  }

  /** Returns a client whose CSV files of two classes end with the probability of each. */
  public ModelsClient withProbabilities() {
    return with(PROBABILITIES, true);
  }

  /** A client to which a forecast answers with the total of each series, in place of its steps. */
  public ModelsClient totals() {
    return with("totals", true);
  }

  /**
   * Returns a client to which a detector answers with the boxes of at least this probability. Other
   * models refuse its predictions.
   *
   * @param threshold from {@value PredictedObjects#MIN_THRESHOLD} to 1
   */
  public ModelsClient withThreshold(double threshold) {
    return with("threshold", threshold);
  }

  public ModelList list() {
    return calls.json(Call.of(Route.MODELS), ModelList.class);
  }

  /**
   * Finds a model.
   *
   * @param model in this class: a run's id, a label, a model's id, or a unique prefix of an id
   */
  public ModelView find(String model) {
    return calls.json(Call.of(Route.MODEL, model), ModelView.class);
  }

  /** Gives the label to this model and removes it from any other. */
  public ModelView label(String model, String label) {
    return calls.json(Call.of(Route.MODEL_LABEL, model, label).asRepeatable(), ModelView.class);
  }

  /** Removes the label from this model. */
  public ModelView unlabel(String model, String label) {
    return calls.json(Call.of(Route.MODEL_UNLABEL, model, label).asRepeatable(), ModelView.class);
  }

  /**
   * Lets a model of two classes predict the second one if that has at least this probability.
   *
   * @param threshold above 0 and below 1; {@value Threshold#EVEN} removes a stored one
   */
  public ModelView setThreshold(String model, double threshold) {
    Call call = Call.of(Route.MODEL_THRESHOLD, model).json(new Threshold(threshold));
    return calls.json(call.asRepeatable(), ModelView.class);
  }

  /** Classifies a picture, which the master first converts to an item. */
  public Prediction predict(String model, PictureFile picture) {
    return sendPrediction(picture.sentWith(Call.of(Route.MODEL_PREDICT, model)));
  }

  /** What the model needs for a prediction: the columns of a table, or a picture. */
  public ModelInputs inputs(String model) {
    // The first request after the master's start also waits for the native libraries.
    return calls.json(Call.of(Route.MODEL_INPUTS, model).within(PREDICTION), ModelInputs.class);
  }

  /**
   * Some test items of one class to which the model gives the same or another class: those behind a
   * cell of the confusion matrix.
   *
   * @param actual number of the class of the items, from 0
   * @param predicted number of the class that the model gives them, from 0
   */
  public SampleList testItems(String model, int actual, int predicted) {
    Call call =
        Call.of(Route.MODEL_TEST_ITEMS, model)
            .query("actual", actual)
            .query("predicted", predicted)
            .within(PREDICTION);
    return calls.json(call, SampleList.class);
  }

  /**
   * How good the model is and why it errs, with a page of its mistakes and doubtful labels.
   *
   * @param limit maximum number of items of each list, from 0 to {@value Assessment#MAX_ITEMS}
   * @param offset number of items to skip
   */
  public Assessment assessment(String model, int limit, int offset) {
    Call call =
        Call.of(Route.MODEL_ASSESSMENT, model).query("limit", limit).query("offset", offset);
    return calls.json(call.within(PREDICTION), Assessment.class);
  }

  /**
   * Returns whether the model is better than an earlier one, on the items that both were tested on.
   *
   * @param since the earlier model; null for the nearest one of an earlier version of its dataset
   */
  public Improvement improvement(String model, @Nullable String since) {
    Call call = Call.of(Route.MODEL_IMPROVEMENT, model).query("since", since);
    return calls.json(call.within(PREDICTION), Improvement.class);
  }

  /** The training pictures that are most like a picture. */
  public SimilarPictures similar(String model, PictureFile picture) {
    Call call = Call.of(Route.MODEL_SIMILAR, model).bytes(picture.mediaType(), picture.bytes());
    return calls.json(call.within(PREDICTION).asRepeatable(), SimilarPictures.class);
  }

  /** A sound file of any format as a model of sounds hears it. */
  public HeardClip clip(String model, byte[] file) {
    Call call = Call.of(Route.MODEL_CLIP, model).bytes("application/octet-stream", file);
    return calls.json(call.within(PREDICTION).asRepeatable(), HeardClip.class);
  }

  /** Classifies an item with a model, or with the newest checkpoint of a run that still trains. */
  public Prediction predict(String model, ItemRequest item) {
    return sendPrediction(Call.of(Route.MODEL_PREDICT, model).json(item));
  }

  /** Classifies several items with one request. An invalid item has its own error. */
  public PredictionList predictions(String model, ItemsRequest items) {
    return calls.json(predictions(model).json(items), PredictionList.class);
  }

  /**
   * Classifies pictures with one request. A file that is no picture has its own error.
   *
   * @param pictures at most {@value #MAX_PICTURES} files of up to 64 MB
   * @param top how many classes to return for each
   */
  public PredictionList predictPictures(
      String model, List<Path> pictures, Invert invert, Fit fit, int top) {
    if (pictures.isEmpty()) {
      throw new TrainyardException(ErrorCode.INVALID_REQUEST, "Send at least one picture.");
    }
    Multipart form = new Multipart();
    pictures.forEach(picture -> form.file("pictures", picture));
    Call call =
        predictions(model)
            .query("top", top)
            .query("invert", invert.name().toLowerCase(Locale.ROOT))
            .query("fit", fit.name().toLowerCase(Locale.ROOT))
            .form(form, TransferProgress.NONE);
    return calls.json(call, PredictionList.class);
  }

  /**
   * Classifies the rows of a table file, or the recordings of a file or folder, at most {@value
   * PredictionList#MAX_PREDICTIONS}.
   *
   * @param top how many classes to return for each row
   */
  public PredictionList predictTable(String model, Path table, int top, TransferProgress progress) {
    Call call = tablePredictions(model, table, progress).query("top", top);
    return calls.json(call, PredictionList.class);
  }

  /**
   * Classifies the rows of a table file of any length. Saves all columns together with the
   * predictions as a CSV file, which is created or replaced only if it is complete.
   *
   * @return the properties of the model and the notes, without predictions
   */
  public PredictionList predictTable(
      String model, Path table, Path target, TransferProgress progress) {
    Call call = tablePredictions(model, table, progress).header("Accept", "text/csv");
    Headers headers =
        new FileDownload(calls, call, (file, hash) -> {}, TransferProgress.NONE).saveTo(target);
    String summary = Objects.requireNonNullElse(headers.get(PredictionList.HEADER), "{}");
    try {
      return Json.read(summary.getBytes(StandardCharsets.UTF_8), PredictionList.class);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The answer lacks the header " + PredictionList.HEADER + ".", e);
    }
  }

  private Call tablePredictions(String model, Path table, TransferProgress progress) {
    Multipart form = new Multipart();
    if (Files.isDirectory(table)) {
      form.folder("table", table);
    } else {
      form.file("table", table);
    }
    return predictions(model).form(form, progress);
  }

  private Call predictions(String model) {
    Call call = Call.of(Route.MODEL_PREDICTIONS, model).asRepeatable().within(MANY_PREDICTIONS);
    return withOptions(
        call, "totals", "remarks", PROBABILITIES, "strict", "dayFirst", "encoding", "threshold");
  }

  private Call withOptions(Call call, String... names) {
    Call asked = call;
    for (String name : names) {
      asked = asked.query(name, options.get(name));
    }
    return asked;
  }

  private Prediction sendPrediction(Call call) {
    return calls.json(
        withOptions(call, "strict", "dayFirst", "threshold").within(PREDICTION).asRepeatable(),
        Prediction.class);
  }

  /**
   * Downloads the model file as it is stored, and verifies its hash. The target file is created or
   * replaced only if the download is complete and valid.
   */
  public void download(String modelId, Path target, TransferProgress progress) {
    new ModelDownload(calls, PREDICTION).stored(modelId, target, progress);
  }

  /**
   * Like {@link #download}, but for giving the model to others: it comes with its encoder, if it
   * has one, and without anything of single items. If that is not the stored file, it is verified
   * by the checksums of its zip entries.
   */
  public void downloadWithEncoder(String modelId, Path target, TransferProgress progress) {
    new ModelDownload(calls, PREDICTION).withEncoder(modelId, target, progress);
  }

  public void remove(String modelId) {
    calls.done(Call.of(Route.MODEL_REMOVE, modelId));
  }

  /**
   * Downloads the model in ONNX format, which other programs run, in a zip with a page that shows
   * how. If the target's name ends in .onnx, only the model is saved.
   */
  public void downloadOnnx(String model, Path target, TransferProgress progress) {
    new ModelDownload(calls, PREDICTION).onnx(model, target, progress);
  }
}
