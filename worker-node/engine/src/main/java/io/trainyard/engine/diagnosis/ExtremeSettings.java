package io.trainyard.engine.diagnosis;

import static io.trainyard.contract.run.HyperparameterCatalog.BATCH_SIZE;
import static io.trainyard.contract.run.HyperparameterCatalog.BRIGHTNESS;
import static io.trainyard.contract.run.HyperparameterCatalog.CLIP_NORM;
import static io.trainyard.contract.run.HyperparameterCatalog.DROPOUT;
import static io.trainyard.contract.run.HyperparameterCatalog.MIRROR;
import static io.trainyard.contract.run.HyperparameterCatalog.OPTIMIZER;
import static io.trainyard.contract.run.HyperparameterCatalog.ROTATION;
import static io.trainyard.contract.run.HyperparameterCatalog.SCHEDULE;
import static io.trainyard.contract.run.HyperparameterCatalog.SHIFT;
import static io.trainyard.contract.run.HyperparameterCatalog.WARMUP_EPOCHS;
import static io.trainyard.contract.run.HyperparameterCatalog.WEIGHT_DECAY;
import static io.trainyard.contract.run.HyperparameterCatalog.ZOOM;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.augmentation.MirrorSymmetry;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The settings that can keep a network from learning without a trace in its layers' figures. */
record ExtremeSettings(TrainingJob job, Hyperparameters usual) {
  /** Batch norm has sound statistics from so many items on, which each worker of a run gets. */
  private static final int SOUND_BATCH = 8;

  private static final int ADVISED_BATCH = 32;

  // A setting is extreme from these values on, if it is also far above the usual one.
  private static final double EXTREME_DROPOUT = 0.7;
  private static final double EXTREME_COUPLED_DECAY = 0.01;
  private static final double EXTREME_DECOUPLED_DECAY = 0.5;
  private static final double EXTREME_ROTATION = 45;
  private static final double EXTREME_SHIFT_OR_ZOOM = 0.3;
  private static final double EXTREME_BRIGHTNESS = 0.5;

  /** A value near the default is never blamed, because the remedy would hardly change it. */
  private static final double ABOVE_USUAL = 2;

  /** With a warm-up of so many times the epochs, the rate never passes half of its value. */
  private static final double EXTREME_WARMUP = 2;

  /** Only SGD takes smaller steps after clipping, from this norm down. */
  private static final double EXTREME_CLIP_NORM = 0.01;

  private static final int MIRRORED_PICTURES = 1000;

  /** The order is that of the words in the finding. */
  private static final List<HyperparameterDefinition<Double>> NAMED =
      List.of(DROPOUT, WEIGHT_DECAY, ROTATION, SHIFT, ZOOM, BRIGHTNESS, WARMUP_EPOCHS, CLIP_NORM);

  List<Finding> list() {
    boolean coupled = List.of("adam", "sgd").contains(own(OPTIMIZER));
    return Stream.of(
            tinyBatch(),
            dropoutLayers(),
            tightClipping(),
            from(EXTREME_DROPOUT, DROPOUT),
            from(coupled ? EXTREME_COUPLED_DECAY : EXTREME_DECOUPLED_DECAY, WEIGHT_DECAY),
            from(EXTREME_ROTATION, ROTATION),
            from(EXTREME_SHIFT_OR_ZOOM, SHIFT),
            from(EXTREME_SHIFT_OR_ZOOM, ZOOM),
            from(EXTREME_BRIGHTNESS, BRIGHTNESS),
            longWarmup())
        .flatMap(Optional::stream)
        .toList();
  }

  Optional<Finding> tinyBatch() {
    int size = job.hyperparameters().batchSize();
    int advised = Math.min(ADVISED_BATCH, usual.batchSize());
    Remedy remedy = Remedy.cloneWith(Map.of(BATCH_SIZE.key(), advised));
    return size < Math.min(SOUND_BATCH, advised)
            && job.layout().description().has(LayerSpec.BatchNorm.class)
        ? Optional.of(FindingCode.BATCH_TOO_SMALL.with(remedy, size))
        : Optional.empty();
  }

  private Optional<Finding> from(double limit, HyperparameterDefinition<Double> setting) {
    double advised = usual.get(setting, job.layout().model());
    Remedy remedy = Remedy.cloneWith(Map.of(setting.key(), advised));
    return own(setting) >= Math.max(limit, ABOVE_USUAL * advised)
        ? Optional.of(
            FindingCode.EXTREME_SETTING.with(remedy, NAMED.indexOf(setting), own(setting)))
        : Optional.empty();
  }

  /** The linear schedule ends its warm-up after half of the epochs at the latest. */
  private Optional<Finding> longWarmup() {
    return from(EXTREME_WARMUP * job.hyperparameters().epochs(), WARMUP_EPOCHS)
        .filter(finding -> !own(SCHEDULE).equals("linear"));
  }

  private Optional<Finding> tightClipping() {
    Remedy remedy = Remedy.cloneWith(Map.of(CLIP_NORM.key(), 0.0));
    return Optional.of(own(CLIP_NORM))
        .filter(norm -> norm > 0 && norm <= EXTREME_CLIP_NORM && own(OPTIMIZER).equals("sgd"))
        .map(norm -> FindingCode.EXTREME_SETTING.with(remedy, NAMED.indexOf(CLIP_NORM), norm));
  }

  private Optional<Finding> dropoutLayers() {
    List<LayerSpec> milder =
        LayerRepairs.withDropoutUpTo(
            Diagnosis.ADVISED_DROPOUT, job.layout().description().hiddenLayers());
    Remedy remedy = Remedy.cloneWith(Map.of(LayerText.KEY, LayerText.of(milder)));
    return job.layout()
        .description()
        .allLayers()
        .filter(layer -> layer.number() != null)
        .map(layer -> layer.spec() instanceof LayerSpec.Dropout dropout ? dropout.rate() : 0.0)
        .filter(rate -> rate >= EXTREME_DROPOUT)
        .max(Double::compare)
        .map(rate -> FindingCode.EXTREME_SETTING.with(remedy, NAMED.indexOf(DROPOUT), rate));
  }

  /**
   * Looks for two classes that mirroring turns into each other. Without classes, nothing shows
   * whether a mirror image has the same label.
   */
  Optional<Finding> mirroring(List<String> classes, boolean underfits) throws IOException {
    Remedy remedy = Remedy.cloneWith(Map.of(MIRROR.key(), false));
    if (!own(MIRROR) || !job.layout().classifiesPictures()) {
      return Optional.of(FindingCode.MIRRORING_HARMS.with(remedy, 0, "", ""))
          .filter(any -> own(MIRROR) && underfits);
    }
    MirrorSymmetry symmetry = new MirrorSymmetry(job.layout().itemShape());
    Batch picture = new Batch(1, IntStream.range(0, job.layout().itemShape().size()).toArray());
    try (BatchLoader items = job.training().inOrder()) {
      for (int i = 0; i < MIRRORED_PICTURES && items.next(picture); i++) {
        symmetry.add(picture.features(), picture.classOf(0));
      }
    }
    return symmetry
        .mirroredClasses()
        .map(pair -> pair.stream().map(classes::get).map(Words::printable).toList())
        .map(pair -> FindingCode.MIRRORING_HARMS.with(remedy, 1, pair.get(0), pair.get(1)));
  }

  private <T> T own(HyperparameterDefinition<T> setting) {
    return job.hyperparameters().get(setting, job.layout().model());
  }
}
