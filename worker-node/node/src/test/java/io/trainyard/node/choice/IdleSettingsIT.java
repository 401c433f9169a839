package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A setting either changes the trained weights, or gets a warning. Only integration tests train
 * with a worker's fast path, which takes a third of the time.
 */
class IdleSettingsIT {
  private static final List<String> CHANGES =
      List.of(
          "epochs=3",
          "batchSize=4",
          "learningRate=0.01",
          "seed=7",
          "dropout=0.3",
          "units=6",
          "filters=2",
          "layers=dense 5 batchnorm relu",
          "recipe=tabular",
          "optimizer=sgd",
          "optimizer=muon",
          "optimizer=adamw",
          "adamwFactor=3",
          "weightDecay=0.1",
          "schedule=cosine",
          "schedule=step",
          "schedule=linear",
          "warmupEpochs=1",
          "labelSmoothing=0.3",
          "clipNorm=0.001",
          "classWeights=balanced",
          "shift=0.1",
          "shift=0.02",
          "rotation=20",
          "zoom=0.2",
          "mirror=true",
          "brightness=0.3");

  @Test
  void eachSettingIsTriedHereOrHasATestOfItsOwn() {
    Stream<String> elsewhere =
        Stream.of(
            "encoder",
            "resolution",
            "fineTune",
            "trees",
            "answer",
            "gradient",
            "folds",
            "time",
            "patience",
            "keep",
            "mirrorAveraging");

    assertThat(Stream.concat(CHANGES.stream().map(change -> change.split("=", 2)[0]), elsewhere))
        .containsAll(
            HyperparameterCatalog.all().stream().map(HyperparameterDefinition::key).toList());
  }

  static Stream<Arguments> networks() {
    return Stream.concat(
        Stream.of(LayerPreset.values())
            // It differs from the small one only in its widths.
            .filter(preset -> preset != LayerPreset.CONVNET_LARGE)
            .map(preset -> arguments("pictures", ModelType.CNN, "layers=" + preset.key())),
        Stream.of(
            arguments("pictures", ModelType.MLP, "units=8"),
            arguments("pictures", ModelType.CNN, "units=8;filters=4"),
            arguments("pictures", ModelType.LSTM, "units=8"),
            arguments("pictures", ModelType.CNN, "layers=conv 8 relu maxpool 2"),
            arguments("table", ModelType.MLP, "units=8;recipe=tabular"),
            arguments("recordings", ModelType.LSTM, "layers=globalmaxpool")));
  }

  @ParameterizedTest
  @MethodSource("networks")
  void theRemediesForOverfittingAct(String dataset, ModelType model, String network)
      throws IOException {
    TrainingData data = data(dataset);
    TaskRequest request = request("epochs=2;batchSize=8;" + network, TaskRequest.class);

    Remedy remedy = diagnosis(request.toSpec(model), data).regularisation(true);

    assertThat(remedy.request()).containsKeys("dropout", "keep");
    assertEachActs(remedy.request(), request, model, data);
  }

  @ParameterizedTest
  @MethodSource("networks")
  void theRemediesForExtremeSettingsAct(String dataset, ModelType model, String network)
      throws IOException {
    TrainingData data = data(dataset);
    String extreme =
        "epochs=1;batchSize=4;dropout=0.8;weightDecay=1;schedule=constant;warmupEpochs=4;";
    String augmented = dataset.equals("pictures") ? "rotation=90;shift=0.4;zoom=0.4;" : "";
    TaskRequest request = request(extreme + augmented + network, TaskRequest.class);

    Map<String, Object> proposed = new HashMap<>();
    diagnosis(request.toSpec(model), data)
        .atTheEnd(Diagnosis.Fit.UNDERFITS, List.of("a", "b"))
        .forEach(finding -> proposed.putAll(finding.remedy().request()));

    assertThat(proposed).containsKeys("dropout", "weightDecay", "warmupEpochs");
    assertEachActs(proposed, request, model, data);
  }

  /** The best epoch may be the last one, so {@code keep} need not change the weights. */
  private static void assertEachActs(
      Map<String, Object> proposed, TaskRequest parent, ModelType model, TrainingData data)
      throws IOException {
    float[] weights = trained(parent.toSpec(model), data);
    for (String key : proposed.keySet()) {
      Remedy one = Remedy.cloneWith(Map.of(key, proposed.get(key)));
      TrainingSpec clone = one.cloneRequest().orElseThrow().over(parent).toSpec(model);

      DatasetCompatibility.check(clone, data);
      assertThat(new IdleSettings(clone, List.of(key), data).warnings()).as(key).isEmpty();
      assertThat(key.equals("keep") || !Arrays.equals(trained(clone, data), weights))
          .as("%s changes the weights", one.request())
          .isTrue();
    }
  }

  private static Diagnosis diagnosis(TrainingSpec run, TrainingData data) throws IOException {
    return new Diagnosis(job(run, data), data.usualFor(run));
  }

  @ParameterizedTest
  @MethodSource("networks")
  void eachSettingActsOrGetsAWarning(String dataset, ModelType model, String network)
      throws IOException {
    TrainingData data = data(dataset);
    String base = "epochs=2;batchSize=8;" + network;
    TrainingSpec usual = run(model, base);
    float[] weights = trained(usual, data);
    List<String> applicable =
        SettingApplicability.of(data).stream()
            .filter(way -> way.describes(model, usual.hyperparameters()))
            .flatMap(way ->
                Stream.concat(
                    way.keys().stream(), Stream.of("epochs", "batchSize", "learningRate", "seed")))
            .toList();
    assertThat(applicable).contains("dropout");

    for (String change : CHANGES) {
      String key = change.split("=", 2)[0];
      // Dense layers cannot take time steps, and the default filters need larger pictures.
      boolean misfits =
          (key.equals("layers") && model == ModelType.LSTM)
              || (key.equals("units") && model == ModelType.CNN && network.startsWith("layers"));
      if (applicable.contains(key) && !misfits && !network.contains(change)) {
        TaskRequest inherited = request(base, TaskRequest.class);
        TrainingSpec clone = request(change, CloneRequest.class).over(inherited).toSpec(model);
        boolean warns = !new IdleSettings(clone, List.of(key), data).warnings().isEmpty();

        assertThat(Arrays.equals(trained(clone, data), weights))
            .as("%s leaves the weights as they are", change)
            .isEqualTo(warns);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "table, MLP, gradient=exact, IDLE_GRADIENT",
    "pictures, CNN, gradient=exact;layers=resnet-8, IDLE_GRADIENT",
    "pictures, MLP, gradient=exact;encoder=resnet18, IDLE_GRADIENT",
    "pictures, CNN, gradient=exact,",
    "table, MLP, optimizer=adamw;weightDecay=0.1,",
    "table, MLP, schedule=cosine;epochs=2;warmupEpochs=2, IDLE_SCHEDULE",
    "table, MLP, schedule=linear;epochs=2;warmupEpochs=2,",
    "table, MLP, batchSize=32;warmupEpochs=0.1, IDLE_WARMUP",
    "table, MLP, batchSize=8;warmupEpochs=0.1,",
    "recordings, LSTM, labelSmoothing=0, IDLE_SMOOTHING",
    "table, MLP, labelSmoothing=0,",
    "pictures, CNN, mirrorAveraging=true, IDLE_AVERAGING",
    "pictures, CNN, mirror=true;mirrorAveraging=true,",
    "table, MLP, epochs=5;patience=5, IDLE_PATIENCE",
    "table, MLP, epochs=5;patience=3,",
    "table, MLP, epochs=1;keep=best, IDLE_KEEP",
    "table, MLP, epochs=2;keep=best,"
  })
  void warnsOnlyAboutWhatWasGivenAndCannotAct(
      String dataset, ModelType model, String settings, @Nullable SettingNote expected)
      throws IOException {
    TaskRequest request = request(settings, TaskRequest.class);
    TrainingSpec run = request.toSpec(model);

    assertThat(new IdleSettings(run, GivenKeys.of(true, request), data(dataset)).warnings())
        .isEqualTo(Stream.ofNullable(expected).map(SettingNote::reason).toList());
    assertThat(new IdleSettings(run, List.of(), data(dataset)).warnings()).isEmpty();
  }

  private static TrainingData data(String name) {
    return switch (name) {
      case "pictures" -> ExampleData.pictures(200, 12, 3);
      case "table" -> ExampleData.table(200);
      default -> ExampleData.recordings(200, 24);
    };
  }

  private static TrainingSpec run(ModelType model, String settings) throws IOException {
    return request(settings, TaskRequest.class).toSpec(model);
  }

  private static <T> T request(String settings, Class<T> type) throws IOException {
    Map<String, Object> fields = new HashMap<>();
    for (String setting : settings.split(";", -1)) {
      String[] parts = setting.split("=", 2);
      fields.put(parts[0], HyperparameterCatalog.find(parts[0]).orElseThrow().fromText(parts[1]));
    }
    return Json.read(Json.bytes(fields), type);
  }

  private static TrainingJob job(TrainingSpec run, TrainingData data) throws IOException {
    InMemorySplitData heldOut = noise(data, 2);
    Hyperparameters settings = run.hyperparameters();
    return TrainingJob.of(
        data.layout(run.model(), settings), settings, noise(data, 16), heldOut, heldOut);
  }

  private static InMemorySplitData noise(TrainingData data, int items) throws IOException {
    IndexedItems source = new Noise(data.shape(), items);
    ChunkCodec codec =
        ChunkCodec.of(source.itemShape(), source.format(), source.texts(), source.labelCodec());
    List<Chunk> chunks = new ArrayList<>();
    codec.pack(
        source,
        LongStream.range(0, source.items()).iterator(),
        (raw, count) -> chunks.add(codec.unpack(raw)));
    return new InMemorySplitData(chunks);
  }

  private static float[] trained(TrainingSpec run, TrainingData data) throws IOException {
    TrainingJob job = job(run, data);
    var finished =
        (TrainingOutcome.Finished)
            new Trainer(System::nanoTime)
                .train(job, new TrainingListener() {}, () -> false, SteeringSource.none());
    float[] weights = finished.network().parameters();
    finished.release();
    return weights;
  }

  /** Random items, of which a quarter have the second class. */
  private record Noise(ItemShape itemShape, long items) implements IndexedItems {

    @Override
    public int classes() {
      return 2;
    }

    @Override
    public void read(long index, ByteBuffer into) {
      byte[] values = new byte[itemBytes()];
      new SplittableRandom(index).nextBytes(values);
      into.put(values);
    }

    @Override
    public int label(long index) {
      return index % 4 == 0 ? 1 : 0;
    }
  }
}
