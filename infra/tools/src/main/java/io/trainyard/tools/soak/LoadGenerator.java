package io.trainyard.tools.soak;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/** Submits short and long runs of all models, so that some runs always wait. For one thread. */
final class LoadGenerator {
  /** More queued or running runs would only delay the end of the soak. */
  private static final int MAX_OPEN_RUNS = 5;

  private final TrainyardClient client;
  private final String dataset;
  private final SoakRequestLog requestLog;
  private final SplittableRandom random;
  private int number;

  LoadGenerator(TrainyardClient client, String dataset, SoakRequestLog requestLog, long seed) {
    this.client = client;
    this.dataset = dataset;
    this.requestLog = requestLog;
    this.random = new SplittableRandom(seed);
  }

  /** Submits a run unless enough runs are queued or running. */
  void submitIfRoom() {
    try {
      ClusterView view = client.cluster().view();
      if (view.queued() + view.running() >= MAX_OPEN_RUNS) {
        return;
      }
    } catch (TrainyardException e) {
      // Submits during an outage, too, because the cluster must not lose runs that it accepts then.
      requestLog.requestAccepted("look refused");
    }
    submit();
  }

  private void submit() {
    boolean isLong = random.nextInt(4) == 0;
    ModelType model = model();
    number++;
    try {
      String id =
          client.runs().submit(model, request(model, isLong), UUID.randomUUID().toString()).runId();
      requestLog.accepted(id);
    } catch (TrainyardException e) {
      requestLog.refused(e);
    }
  }

  private ModelType model() {
    return switch (random.nextInt(4)) {
      case 0 -> ModelType.CNN;
      case 1 -> ModelType.LSTM;
      default -> ModelType.MLP;
    };
  }

  private TaskRequest request(ModelType model, boolean isLong) {
    int more = model == ModelType.MLP ? 10 : 3;
    return TaskRequest.ofDataset(dataset)
        .withEpochs(isLong ? more : 1)
        .withSeed(random.nextLong(1, 1_000_000))
        .withName("soak " + number)
        .withTags(List.of("soak"));
  }
}
