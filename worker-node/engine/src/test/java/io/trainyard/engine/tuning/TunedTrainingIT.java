package io.trainyard.engine.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.TemporaryFolder;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.TrainingCheckpoint;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.engine.encoder.PublishedWeights;
import io.trainyard.engine.encoder.SampleItems;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.PredictingModel;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.probe.LayerProbe;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fine-tunes the published MiniLM for a few steps. */
@Tag("long")
class TunedTrainingIT {
  private static final Hyperparameters SETTINGS =
      FineTuningRecipe.inPlaceOf(
              new Hyperparameters(1, 8, 0.01, 1, Map.of("encoder", "minilm", "units", List.of(8))))
          .withEpochs(2);
  private static final ModelProvenance RUN =
      ModelProvenance.untrained(
          ModelType.MLP,
          "data",
          false,
          List.of(1),
          List.of("a", "b"),
          SETTINGS,
          SampleItems.table(1));
  private final WeightsSource weights = new PublishedWeights();
  private final List<NetworkSample> samples = new ArrayList<>();
  private final List<Optional<Double>> gradients = new ArrayList<>();
  @TempDir Path folder;

  @Test
  void aResumedTrainingOnOtherThreadsHasTheSameBitsAndItsFilesTheSameAnswers() throws IOException {
    try (TunableEncoder encoder = open(TunedTrainingIT::item)) {
      TrainingJob job =
          TrainingJob.of(RUN.layout(), SETTINGS, positions(16), positions(2), positions(2))
              .withNetworks(Network.fineTuning(encoder));
      FloatArray start =
          encoder.initialParameters(Network.initialise(RUN.layout(), SETTINGS).parameters(), 1);
      List<byte[]> checkpoints = new ArrayList<>();
      TrainingOutcome.Finished whole =
          train(
              job.continuingFrom(new NetworkState(start, FloatArray.zeros(0), 0, 0)),
              1,
              checkpoints);
      byte[] first = checkpoints.get(0);
      TrainingSnapshot saved =
          CheckpointFile.read(new ByteArrayInputStream(first), first.length).state();
      TrainingOutcome.Finished resumed = train(job.resumingFrom(saved, List.of()), 3, checkpoints);

      FloatArray trained = whole.network().copyParameters();
      assertThat(resumed.network().copyParameters()).isEqualTo(trained).isNotEqualTo(start);
      assertAdaptersAndHeadAreMeasured(samples.get(1).layers());
      Path file = folder.resolve("model.zip");
      TestModels.write(TrainedModel.ofParameters(RUN, trained), file);
      assertThat(ModelFile.check(file)).isEqualTo(RUN);
      assertThat(ModelFile.readState(file, 0).parameters()).isEqualTo(trained);
      byte[] last = checkpoints.getLast();
      assertAnswers(ModelFile.readToServe(file), whole.heldOut().get(0));
      assertAnswers(
          CheckpointFile.readForPrediction(new ByteArrayInputStream(last), last.length),
          whole.heldOut().get(0));
    }
  }

  @Test
  void withAnExactGradientTheSeedChoosesNoItems() throws IOException {
    assertThat(trainOneBatch("exact", 1))
        .isEqualTo(trainOneBatch("exact", 2))
        .isNotEqualTo(trainOneBatch("auto", 1));
    assertThat(gradients)
        .as("a step without items has no gradient")
        .contains(Optional.empty())
        .doesNotContain(Optional.of(0.0));
  }

  /** Trains on the same batch from the same start, until its gradients are small. */
  private FloatArray trainOneBatch(String gradient, long seed) throws IOException {
    Hyperparameters settings =
        new Hyperparameters(1, 4, 0.01, seed, SETTINGS.additional())
            .with(HyperparameterCatalog.GRADIENT, gradient);
    try (TunableEncoder encoder = open(at -> SampleItems.row("good"))) {
      Network network = Network.fineTuning(encoder).create(RUN.layout(), settings);
      network.restoreParameters(
          encoder.initialParameters(Network.initialise(RUN.layout(), SETTINGS).parameters(), 1));
      Batch batch = network.newBatch(1);
      batch.add(new byte[1]);
      for (int step = 0; step < 20; step++) {
        LayerProbe probe = network.measure(batch);
        network.trainStep(batch);
        gradients.add(Optional.ofNullable(network.finish(probe).get(0).gradient()));
      }
      return network.copyParameters();
    }
  }

  @Test
  void theOwnerComputesOnlyTheAnswersThatAHelperLacks() throws IOException {
    Set<Integer> computed = new HashSet<>();
    int[] all = IntStream.range(0, 8).toArray();
    // Three training, two validation and three test items. A helper has no validation items.
    try (TunableEncoder owner =
            open(at -> {
              computed.add(at);
              return item(at);
            });
        TunableEncoder helper = open(at -> item(at < 3 ? at : at + 2))) {
      float[] parameters =
          owner
              .initialParameters(Network.initialise(RUN.layout(), SETTINGS).parameters(), 1)
              .toArray();
      FinalItems ofHelper = new FinalItems(helper, 3, 3, 2);
      owner.setParameters(parameters);
      new FinalItems(owner, 5, 3, 2)
          .takeFrom(index ->
              index == 0 ? Optional.empty() : Optional.of(ofHelper.evaluate(parameters, index, 1)));

      float[][] helped = owner.evaluate(all);

      assertThat(computed).containsExactlyInAnyOrder(2, 3, 4, 5);
      try (TunableEncoder alone = open(TunedTrainingIT::item)) {
        alone.setParameters(parameters);
        float[][] expected = alone.evaluate(all);
        IntStream.of(all)
            .forEach(at -> assertThat(helped[at]).containsExactly(expected[at], within(1e-4f)));
      }
    }
  }

  private static void assertAdaptersAndHeadAreMeasured(List<LayerStatistics> layers) {
    List<LayerView> rows = RUN.layout().rows(SETTINGS).views();
    assertThat(rows.stream().mapToLong(LayerView::parameters).sum())
        .isEqualTo(RUN.totalParameterCount());
    assertThat(layers)
        .extracting(LayerStatistics::layer)
        .containsExactlyElementsOf(rows.stream().map(LayerView::name).toList())
        .startsWith("lora1")
        .endsWith("lora6", "dense1", "relu1", "output");
    assertThat(layers)
        .filteredOn(layer -> layer.weights() != null)
        .hasSize(8)
        .allSatisfy(layer -> {
          assertThat(layer.gradient()).isPositive();
          assertThat(layer.updateRatio()).isPositive();
        });
    assertThat(layers.get(7).activationMean()).isPositive();
  }

  private TunableEncoder open(IntFunction<ItemContent> items) throws IOException {
    return new TunableEncoder(
        SplitEncoder.of(RUN.embedding().orElseThrow()).orElseThrow(),
        List.of(8, 2),
        weights,
        items,
        new TemporaryFolder(folder, 0));
  }

  private void assertAnswers(PredictingModel model, HeldOutPrediction expected) throws IOException {
    try (Embedder embedder = RUN.embedding().orElseThrow().open(weights.with(model.adapters()))) {
      assertThat(model.predict(List.of(embedder.embed(List.of(item((int) expected.index())))))[0])
          .containsExactly(expected.outputs(), within(1e-5f));
    }
  }

  /** Only a training on one thread measures its layers. */
  private TrainingOutcome.Finished train(TrainingJob job, int threads, List<byte[]> checkpoints)
      throws IOException {
    TrainingListener saver =
        new TrainingListener() {
          @Override
          public boolean wantsLayerStatistics() {
            return threads == 1;
          }

          @Override
          public void layersMeasured(NetworkSample sample) {
            samples.add(sample);
          }

          @Override
          public void checkpointPossible(RunningTraining training, boolean epochEnded) {
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            try {
              CheckpointFile.write(
                  TrainingCheckpoint.of("run", 1, RUN, training.copyState()), file);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
            checkpoints.add(file.toByteArray());
          }
        };
    ComputeThreads before = new ComputeThreads(threads).install();
    try {
      return (TrainingOutcome.Finished)
          new Trainer(System::nanoTime).train(job, saver, () -> false, List::of);
    } finally {
      before.install().close();
    }
  }

  private static ItemContent item(int position) {
    return SampleItems.row((position % 2 == 0 ? "good " : "bad ").repeat(34 + position));
  }

  private static SplitData positions(int items) {
    ByteBuffer bytes = ByteBuffer.allocate(6 * items);
    IntStream.range(0, items).forEach(item -> bytes.putChar((char) (item % 2)).putFloat(item));
    return new InMemorySplitData(
        List.of(
            ChunkCodec.of(
                    ItemShape.of(1),
                    NumberFormat.FLOAT,
                    TextSlots.NONE,
                    new LabelCodec.ClassIndex(2))
                .unpack(bytes.array())));
  }
}
