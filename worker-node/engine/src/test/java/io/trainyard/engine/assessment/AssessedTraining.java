package io.trainyard.engine.assessment;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.calibration.ModelCalibrator;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.train.LocalTrees;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Trains, calibrates and assesses a model as a worker does.
 *
 * @param share the time of the assessment as a share of that of the training
 */
record AssessedTraining(
    FinishedTraining training, Assessment assessment, double share, EvaluationResult test)
    implements AutoCloseable {
  /** The rate with which the tests train, unless they are about it. */
  static final Hyperparameters USUAL = Hyperparameters.of(10, 32, 0.003, 1);

  static AssessedTraining of(ModelProvenance provenance, TrainingJob job) throws IOException {
    return of(provenance, job, FailedSettings.NONE);
  }

  static AssessedTraining of(ModelProvenance provenance, TrainingJob job, FailedSettings failed)
      throws IOException {
    Diagnosis diagnosis = new Diagnosis(job, USUAL, false, failed);
    long start = cpuTime();
    TrainingOutcome.Finished networks =
        (TrainingOutcome.Finished)
            new Trainer(System::nanoTime).train(job, diagnosis, () -> false, SteeringSource.none());
    TrainingOutcome.Finished finished =
        job.hyperparameters().trees() ? LocalTrees.addTo(networks, job) : networks;
    long trained = cpuTime() - start;
    TrainedModel model =
        ModelCalibrator.calibrate(
            new TrainedModel(finished.networks(), provenance).withTrees(finished.trees()),
            job,
            finished.heldOut(),
            () -> {});
    FinishedTraining training =
        new FinishedTraining(
            model,
            job,
            finished.heldOut(),
            KnownPredictions.NONE,
            new DatasetLabels(job, 0, KnownLeaks.NONE),
            () -> {});
    long before = cpuTime();
    Assessment assessment =
        Assessor.assess(training, diagnosis, DataChanges.NONE).orElseThrow().assessment();
    return new AssessedTraining(
        training, assessment, (double) (cpuTime() - before) / trained, finished.test());
  }

  /** Stores items in chunks of at most 5 MB. */
  static SplitData split(List<AssessmentItemReader.Item> items, ModelProvenance model) {
    int most =
        5_000_000 / (labels(model).bytes() + Float.BYTES * new ItemShape(model.itemShape()).size());
    return new InMemorySplitData(
        IntStream.iterate(0, from -> from == 0 || from < items.size(), from -> from + most)
            .mapToObj(
                from -> chunk(items.subList(from, Math.min(items.size(), from + most)), model))
            .toList());
  }

  private static Chunk chunk(List<AssessmentItemReader.Item> items, ModelProvenance model) {
    ItemShape shape = new ItemShape(model.itemShape());
    ByteBuffer raw =
        ByteBuffer.allocate(items.size() * (labels(model).bytes() + Float.BYTES * shape.size()));
    for (AssessmentItemReader.Item item : items) {
      labels(model).write(item.label(), raw);
      IntStream.range(0, shape.size()).forEach(at -> raw.putFloat(item.features()[at]));
    }
    ChunkCodec codec = ChunkCodec.of(shape, NumberFormat.FLOAT, TextSlots.NONE, labels(model));
    return codec.unpack(raw.array());
  }

  private static LabelCodec labels(ModelProvenance model) {
    if (TagLabel.of(model.preparation()) != null) {
      return new LabelCodec.Tags(model.classes());
    }
    return NumberLabel.of(model.preparation()) == null
        ? new LabelCodec.ClassIndex(model.classes())
        : new LabelCodec.Floats(1);
  }

  Estimate estimate() {
    return Objects.requireNonNull(assessment.estimate());
  }

  /** The score of the model on other items. */
  double score(List<AssessmentItemReader.Item> items) {
    double error =
        SampleMean.errorOf(new ItemPredictor(training).score(training.model().networks(), items))
            .value();
    return estimate().score().metric().isShare() ? 1 - error : error;
  }

  @Override
  public void close() {
    training.model().release();
  }

  private static long cpuTime() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
