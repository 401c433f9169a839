package io.trainyard.engine.extension.trees.blend;

import io.trainyard.data.item.SeedMixer;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.extension.trees.TreeEnsembleTrainer;
import io.trainyard.engine.model.ClassWeights;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.engine.model.trees.TreeKind;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.folds.Fold;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Trains the trees of a run on the owner or on a helper. The trees beside a network are trained on
 * the same items as that network.
 */
public final class TreeTrainer {
  /** For each row, a job holds 5 bytes of each input and 16 of each output. */
  private static final long MAX_BYTES_OF_ROWS = 128 << 20;

  private static final long OTHER_BYTES = 16 << 20;

  private final TrainingJob training;
  private final List<SplitData> items;
  private final TreeEnsembleTrainer grower;

  /** A request to train one kind of trees for one fold. */
  public record Job(int fold, TreeKind kind) {
    public String name() {
      return kind.key() + ":" + fold;
    }
  }

  public TreeTrainer(TrainingJob training) {
    NetworkLayout layout = training.layout();
    int folds = training.hyperparameters().folds();
    this.training = training;
    this.items =
        folds == 1
            ? List.of(training.training())
            : Fold.allOf(training).stream().map(Fold::training).toList();
    this.grower =
        new TreeEnsembleTrainer(
            layout.itemShape().size(),
            layout.target(),
            folds,
            ClassWeights.isBalancingRequested(layout, training.hyperparameters()));
  }

  /** Returns all jobs, with the longer ones first. */
  public List<Job> jobs() {
    return Stream.of(TreeKind.values())
        .flatMap(kind -> IntStream.range(0, items.size()).mapToObj(fold -> new Job(fold, kind)))
        .toList();
  }

  /** Returns how many jobs may run at a time. Together they may fill a third of the heap. */
  public int jobsAtOnce() {
    long rows =
        (5L * grower.inputSize() + 16L * grower.target().outputSize()) * items.get(0).items();
    long each = OTHER_BYTES + Math.min(MAX_BYTES_OF_ROWS, rows);
    long fitting = Math.max(1, Runtime.getRuntime().maxMemory() / 3 / each);
    return (int) Math.min(fitting, ComputeThreads.shared().allowed());
  }

  /**
   * Runs jobs in parallel, and returns empty if stopped.
   *
   * @param stopped asked on the calling thread, about once for each tree
   */
  public Optional<List<TreeEnsemble>> train(List<Job> jobs, BooleanSupplier stopped)
      throws IOException {
    return ComputeThreads.shared()
        .map(jobs.size(), jobsAtOnce(), stopped, (i, relayed) -> train(jobs.get(i), relayed));
  }

  private Optional<TreeEnsemble> train(Job job, BooleanSupplier stopped) throws IOException {
    long seed = SeedMixer.mix(training.hyperparameters().seed(), job.fold());
    return grower.train(job.kind(), items.get(job.fold()), seed, stopped);
  }

  /** Reads the trees that another worker has sent. */
  public TreeEnsemble read(byte[] bytes) {
    return TreeEnsemble.read(bytes, grower.inputSize(), grower.target().outputSize());
  }
}
