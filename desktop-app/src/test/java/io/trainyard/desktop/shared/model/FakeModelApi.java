package io.trainyard.desktop.shared.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.kind.table.ShipTable;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.system.sound.PlainWav;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster that responds immediately and records all calls. */
final class FakeModelApi extends ModelApi {
  FakeModelApi() {
    super(FakeConnection.NONE);
  }

  static final Instant NOW = Instant.parse("2026-11-25T14:12:00Z");

  final List<String> requests = new ArrayList<>();
  final List<ModelView> models = new ArrayList<>();
  final Map<String, ModelDetails> details = new HashMap<>();
  final List<String> explanations = new ArrayList<>();
  boolean down;
  boolean flat;
  @Nullable TrainyardException detailsProblem;
  Runnable beforeListReturns = () -> {};
  int bestClass = 7;
  String answersCsv = "";
  @Nullable Path answersFile;

  @Nullable PictureUse pictureUse;

  @Override
  public List<ModelView> list() {
    check();
    List<ModelView> told = List.copyOf(models);
    beforeListReturns.run();
    return told;
  }

  @Override
  public Prediction predict(String runId, byte[] picture) {
    requests.add("predict " + runId + " " + picture.length);
    check();
    List<ClassProbability> classes = new ArrayList<>();
    double best = 0.91 - 0.13 * (runId.hashCode() & 3);
    classes.add(new ClassProbability(bestClass, "" + bestClass, best));
    for (int i = 0; i < 10; i++) {
      if (i != bestClass) {
        classes.add(new ClassProbability(i, "" + i, (1 - best) * (i == 1 ? 0.5 : 0.0625)));
      }
    }
    boolean learning = runId.startsWith("live");
    return new Prediction(
        runId,
        null,
        ModelType.CNN,
        learning ? Prediction.Stage.CHECKPOINT : Prediction.Stage.FINAL,
        "b",
        1,
        1200,
        classes,
        pictureUse,
        3.2,
        true,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  @Override
  public Prediction predict(String runId, ItemRequest item) {
    Map<String, @Nullable Object> row = Objects.requireNonNull(item.row());
    requests.add("predict " + runId + " " + row);
    check();
    Prediction answer = predict(runId, new byte[0]);
    if (row.get("tags") instanceof String tags) {
      List<String> given = tags.isEmpty() ? List.of() : List.of(tags.split(" ", -1));
      return new Prediction(
          runId,
          null,
          ModelType.MLP,
          Prediction.Stage.FINAL,
          "b",
          1,
          1,
          answer.classes(),
          null,
          1,
          true,
          null,
          null,
          null,
          null,
          new PredictedTags(given, 0.5),
          null);
    }
    return "abc".equals(row.get("age"))
        ? answer.withNotes(
            List.of(ImportNote.CELL_UNREADABLE.sentence("age", "abc", "a number", "28")))
        : answer;
  }

  @Override
  public List<ItemPrediction> predictAll(String runId, List<Path> pictures) {
    requests.add("predict " + runId + " " + pictures.size() + " pictures");
    check();
    return pictures.stream()
        .map(file -> {
          String name = String.valueOf(file.getFileName());
          if (name.endsWith(".heic")) {
            String error = "The picture " + ImportNote.FAULT_NO_CONVERTER.sentence("get it") + ".";
            return ItemPrediction.ofClass(name, List.of(), null, error);
          }
          if (name.startsWith("untagged")) {
            List<ClassProbability> all =
                List.of(new ClassProbability(1, "sun", 0.2), new ClassProbability(0, "sea", 0.1));
            return new ItemPrediction(
                name,
                all,
                null,
                null,
                null,
                null,
                null,
                null,
                new PredictedTags(List.of(), 0.72),
                null);
          }
          double best = Double.parseDouble("0." + name.replaceAll("\\D", ""));
          return ItemPrediction.ofClass(
              name,
              List.of(
                  new ClassProbability(0, "cat", best), new ClassProbability(1, "dog", 1 - best)),
              null,
              null);
        })
        .toList();
  }

  @Override
  public List<String> predictFile(
      String runId, Path file, Path answers, TransferProgress progress) {
    requests.add("predict " + runId + " " + file.getFileName());
    check();
    answersFile = answers;
    try {
      Files.writeString(answers, answersCsv);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return List.of("A note about the file.", ImportNote.ITEM_UNFAMILIAR.sentence(1_002));
  }

  /** The files of tests are clips already; one of more than a second has several windows. */
  @Override
  public HeardClip clip(String runId, byte[] file) {
    requests.add("clip " + runId);
    check();
    boolean longer = PlainWav.samples(file).length > SoundPreparation.RATE;
    return new HeardClip(Base64.getEncoder().encodeToString(file), longer, List.of("A note."));
  }

  @Override
  public List<AssessedItem.Place> similar(String runId, byte[] picture) {
    requests.add("similar " + runId + " " + picture.length);
    check();
    return Stream.of("rose", "tulip", "daisy")
        .map(label -> new AssessedItem.Place("training", 0, ItemSample.picture(label, picture)))
        .toList();
  }

  @Override
  Explanation explain(String runId, byte[] picture, int step) {
    explanations.add("explain " + runId + " step " + step);
    List<List<Double>> effects = List.of(List.of(2.0, 0.0), List.of(0.0, -1.0));
    Explanation.HeatMap map =
        new Explanation.HeatMap(Base64.getEncoder().encodeToString(picture), effects);
    return new Explanation("7", 0.91, 0.4, flat, step, 2, map, List.of());
  }

  @Override
  Explanation explain(String runId, ItemRequest item, int step) {
    List<Explanation.Word> words = List.of(new Explanation.Word("superb", 2));
    return new Explanation(
        "7", 0.91, 0.4, flat, step, 1, null, List.of(new Explanation.Text("review", words)));
  }

  @Override
  LayerImages activations(String runId, byte[] picture) {
    explanations.add("activations " + runId);
    return new LayerImages(
        List.of(
            new LayerImages.Layer("conv1", "conv", 32, List.of(2, 1, 3, 1), -1, 1, "AID/YGBg"),
            new LayerImages.Layer("output", "output", 3, List.of(3, 1, 1, 1), 0, 0, "AAAA")));
  }

  @Override
  public ModelDetails details(String runId) {
    if (detailsProblem != null) {
      throw detailsProblem;
    }
    return details.getOrDefault(runId, ModelDetails.UNKNOWN);
  }

  @Override
  public void download(String modelId, ModelFormat format, Path target, TransferProgress progress) {
    progress.moved(5, 10);
    requests.add("download " + modelId + " " + format + " " + target);
    check();
  }

  @Override
  public void label(String runId, String label) {
    requests.add("label " + runId + " " + label);
    check();
  }

  @Override
  public void unlabel(String runId, String label) {
    requests.add("unlabel " + runId + " " + label);
    check();
  }

  @Override
  public void remove(String runId) {
    requests.add("remove " + runId);
    check();
  }

  private void check() {
    if (down) {
      throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No master answers.");
    }
  }

  /** The details of a model that has learned who survived a shipwreck. */
  static ModelDetails tableDetails(String runId) {
    return new ModelDetails(
        new ModelInputs(runId, List.of("no", "yes"), List.of(8), ShipTable.preparation()),
        List.of(new ClassAccuracy("no", 90, 81, 95), new ClassAccuracy("yes", 60, 46, 55)),
        Map.of());
  }

  static ModelView model(String run, ModelType kind, double accuracy, String... labels) {
    return new ModelView(
        "feed" + run,
        run,
        "mnist-" + run,
        kind,
        "7c02aa91".repeat(8),
        "mnist",
        Hyperparameters.defaultsOf(kind),
        2,
        accuracy,
        225_034,
        2_703_221,
        NOW.minusSeconds(600),
        List.of(labels),
        null,
        null,
        null,
        null);
  }

  /** A model with an encoder for pictures, whose estimate differs from its test accuracy. */
  static ModelView pretrained(String run, double estimate, double testAccuracy) throws IOException {
    ObjectNode model = (ObjectNode) Json.tree(Json.bytes(model(run, ModelType.MLP, testAccuracy)));
    model.withObject("/hyperparameters").put("encoder", "resnet18");
    model.putPOJO("estimate", Estimate.ofAccuracy(estimate, 0.5, 200, 200));
    return Json.read(Json.bytes(model), ModelView.class);
  }

  /** A run in training; it can predict only if it has a checkpoint. */
  static RunView learning(String run, ModelType kind, int epoch, @Nullable Long saved) {
    return new RunView(
        run,
        "mnist-" + run,
        RunState.RUNNING,
        NOW.minusSeconds(60),
        "runs on worker-1",
        List.of(),
        null,
        false,
        0,
        null,
        1,
        0,
        "worker-1",
        NOW.minusSeconds(60),
        NOW.minusSeconds(50),
        null,
        null,
        List.of(),
        null,
        null,
        null,
        null,
        /* project= */ null,
        Map.of(),
        new TrainingWork(
            kind,
            "mnist",
            "7c02aa91".repeat(8),
            Hyperparameters.defaultsOf(kind),
            saved == null ? null : new Checkpoint("c" + saved, 9, epoch, saved, null, null, null),
            List.of(),
            RunProgress.ofOneWorker(
                run, 1, RunProgress.Phase.TRAINING, epoch, 3, 100, 300, 0.3, 2400.0),
            null,
            null,
            null,
            null,
            null));
  }
}
