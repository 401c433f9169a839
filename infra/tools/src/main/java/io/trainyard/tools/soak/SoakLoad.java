package io.trainyard.tools.soak;

import io.trainyard.client.RunsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.stream.EventStream;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.TaskRequest;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The random load of a soak: submissions, requests that change runs, and clients that visit
 * briefly. These three may run at the same time, each on one thread.
 */
final class SoakLoad {
  /** More queued or running runs would only delay the end of the soak. */
  private static final int MAX_OPEN_RUNS = 5;

  private static final int MAX_RUNS = 50;
  private static final int MAX_VISIT_SECONDS = 60;
  private static final int POINTS = 2_000;

  private final TrainyardClient client;
  private final RunsClient runs;
  private final String dataset;
  private final SoakRequestLog requestLog;
  private final ScheduledExecutorService schedule;
  private final SplittableRandom submitRandom;
  private final SplittableRandom requestRandom;
  private final SplittableRandom visitRandom;
  private int number;

  SoakLoad(
      TrainyardClient client,
      String dataset,
      SoakRequestLog requestLog,
      ScheduledExecutorService schedule,
      long seed) {
    this.client = client;
    this.runs = client.runs();
    this.dataset = dataset;
    this.requestLog = requestLog;
    this.schedule = schedule;
    this.submitRandom = new SplittableRandom(seed + 1);
    this.requestRandom = new SplittableRandom(seed + 2);
    this.visitRandom = new SplittableRandom(seed + 3);
  }

  /** Submits a short or long run of any model, unless enough runs are queued or running. */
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
    boolean isLong = submitRandom.nextInt(4) == 0;
    ModelType model = model();
    number++;
    try {
      String id = runs.submit(model, request(model, isLong), UUID.randomUUID().toString()).runId();
      requestLog.accepted(id);
    } catch (TrainyardException e) {
      requestLog.refused(e);
    }
  }

  private ModelType model() {
    return switch (submitRandom.nextInt(4)) {
      case 0 -> ModelType.CNN;
      case 1 -> ModelType.LSTM;
      default -> ModelType.MLP;
    };
  }

  private TaskRequest request(ModelType model, boolean isLong) {
    int more = model == ModelType.MLP ? 10 : 3;
    return TaskRequest.ofDataset(dataset)
        .withEpochs(isLong ? more : 1)
        .withSeed(submitRandom.nextLong(1, 1_000_000))
        .withName("soak " + number)
        .withTags(List.of("soak"));
  }

  /**
   * Sends a request to pause, resume, steer, prioritize or cancel a random unfinished run, if there
   * is one.
   */
  void sendRequest() {
    try {
      List<RunView> unfinished =
          runs.list(RunQuery.all(MAX_RUNS)).runs().stream()
              .filter(run -> !run.state().isTerminal())
              .toList();
      if (!unfinished.isEmpty()) {
        sendTo(unfinished.get(requestRandom.nextInt(unfinished.size())));
      }
    } catch (TrainyardException e) {
      requestLog.requestRefused("list", e);
    }
  }

  private void sendTo(RunView run) {
    if (run.state() == RunState.PAUSED) {
      send("resume", () -> runs.resume(run.runId()));
      return;
    }
    int choice = requestRandom.nextInt(10);
    if (choice < 4) {
      send("pause", () -> runs.pause(run.runId()));
    } else if (choice < 5) {
      send("cancel", () -> runs.cancel(run.runId()));
    } else if (choice < 8) {
      double rate = 0.0005 * requestRandom.nextInt(1, 5);
      send("steer", () -> runs.steer(run.runId(), new SteerRequest(rate, null)));
    } else {
      send("prioritize", () -> runs.prioritize(run.runId(), requestRandom.nextInt(-5, 6)));
    }
  }

  private void send(String what, Runnable order) {
    try {
      order.run();
      requestLog.requestAccepted(what);
    } catch (TrainyardException e) {
      requestLog.requestRefused(what, e);
    }
  }

  /** Resumes all paused runs; false if some are still paused. */
  boolean resumeAll() {
    try {
      for (RunView run : runs.list(RunQuery.all(MAX_RUNS).in(RunState.PAUSED)).runs()) {
        runs.resume(run.runId());
      }
      return runs.list(RunQuery.all(1).in(RunState.PAUSED)).total() == 0;
    } catch (TrainyardException e) {
      requestLog.requestRefused("resume", e);
      return false;
    }
  }

  /** Reads a random run with its metrics, and follows its events for up to a minute. */
  void visit() {
    try {
      List<RunView> all = runs.list(RunQuery.all(MAX_RUNS)).runs();
      if (!all.isEmpty()) {
        visit(all.get(visitRandom.nextInt(all.size())).runId());
      }
    } catch (TrainyardException e) {
      requestLog.requestRefused("visit", e);
    }
  }

  private void visit(String run) {
    try {
      runs.metrics(run, POINTS);
      EventStream stream = client.stream(run, event -> {});
      var _ =
          schedule.schedule(
              stream::close, visitRandom.nextInt(1, MAX_VISIT_SECONDS + 1), TimeUnit.SECONDS);
      requestLog.requestAccepted("visit");
    } catch (TrainyardException e) {
      if (!requestLog.isExplainedByDeletion(run, e)) {
        throw e;
      }
    }
  }
}
