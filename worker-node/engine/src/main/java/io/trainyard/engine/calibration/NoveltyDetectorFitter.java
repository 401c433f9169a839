package io.trainyard.engine.calibration;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.novelty.ColumnRanges;
import io.trainyard.engine.novelty.ColumnRangesFitter;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.novelty.NoveltyFeatures;
import io.trainyard.engine.novelty.PrototypeFitter;
import io.trainyard.engine.novelty.PrototypeFitter.Point;
import io.trainyard.engine.novelty.Prototypes;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the items of a training, and fits the novelty detector that suits their kind of data. */
record NoveltyDetectorFitter(ModelProvenance model, TrainingJob job, Runnable cancelCheck) {

  private static final int MAX_POINTS = 2000;

  /** The sample of training items has at most this many floats, which take 8 MB. */
  private static final int MAX_FLOATS = 2_000_000;

  private static final int ROWS_PER_CANCEL_CHECK = 1000;

  /** Returns empty if neither column ranges nor prototypes suit the items. */
  Optional<NoveltyDetector> fit(@Nullable NoveltyDetector existing) throws IOException {
    ModelKind kind = model.kind();
    ColumnRanges columns = existing == null ? ranges() : existing.columns();
    Optional<NoveltyFeatures> features =
        kind.noveltyFeatures(job.layout().itemShape(), model.embedding());
    Prototypes prototypes = features.isPresent() ? prototypes(features.get()).orElse(null) : null;
    return columns == null && prototypes == null
        ? Optional.empty()
        : Optional.of(new NoveltyDetector(columns, prototypes));
  }

  @Nullable ColumnRanges ranges() throws IOException {
    List<InputColumn> columns = model.kind().columns();
    if (columns.isEmpty()) {
      return null;
    }
    ColumnRangesFitter fitter = new ColumnRangesFitter(columns);
    for (SplitData split :
        Stream.of(Split.values())
            .filter(split -> !job.isUnseenByAllNetworks(split))
            .map(job::split)
            .toList()) {
      read(split, split.items(), ColumnRanges.size(columns), item -> fitter.add(item.features()));
    }
    return fitter.ranges();
  }

  private Optional<Prototypes> prototypes(NoveltyFeatures features) throws IOException {
    int maxPoints = Math.min(MAX_POINTS, MAX_FLOATS / features.size());
    List<Point> heldOut = new ArrayList<>(points(job.validation(), maxPoints / 4, features));
    heldOut.addAll(points(job.test(), maxPoints / 4, features));
    return new PrototypeFitter(features, cancelCheck)
        .fit(points(job.training(), maxPoints, features), heldOut);
  }

  private List<Point> points(SplitData split, int maxPoints, NoveltyFeatures features)
      throws IOException {
    boolean hasClasses = job.layout().target().classCount() > 0;
    List<Point> points = new ArrayList<>();
    read(
        split,
        Math.min(maxPoints, split.items()),
        job.layout().itemShape().size(),
        item ->
            points.add(new Point(features.of(item.features()), hasClasses ? item.classOf(0) : 0)));
    return points;
  }

  /** Passes on the first features of evenly sampled items, each in a batch that is then reused. */
  private void read(SplitData split, long count, int featureCount, Consumer<Batch> receiver)
      throws IOException {
    Batch item = new Batch(1, IntStream.range(0, featureCount).toArray());
    try (BatchLoader stream = split.inOrder()) {
      long position = 0;
      for (long i = 0; i < count; i++) {
        position += stream.skip(i * split.items() / count - position) + 1;
        if (stream.next(item)) {
          receiver.accept(item);
        }
        if (i % ROWS_PER_CANCEL_CHECK == 0) {
          cancelCheck.run();
        }
      }
    }
  }
}
