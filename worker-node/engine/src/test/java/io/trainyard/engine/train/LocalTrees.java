package io.trainyard.engine.train;

import io.trainyard.engine.extension.trees.blend.TreeBlend;
import io.trainyard.engine.extension.trees.blend.TreeTrainer;
import io.trainyard.engine.model.trees.TreeEnsemble;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Adds trees to a finished training as a worker without helpers does. */
public final class LocalTrees {
  private LocalTrees() {}

  public static TrainingOutcome.Finished addTo(TrainingOutcome.Finished networks, TrainingJob job)
      throws IOException {
    TreeTrainer trainer = new TreeTrainer(job);
    List<TreeTrainer.Job> jobs = trainer.jobs();
    List<TreeEnsemble> trees = trainer.train(jobs, () -> false).orElseThrow();
    var grown =
        IntStream.range(0, jobs.size()).boxed().collect(Collectors.toMap(jobs::get, trees::get));
    return new TreeBlend(job, networks, grown, () -> {}).finish(0);
  }
}
