package io.trainyard.tools.soak;

import io.trainyard.client.TrainyardClient;
import io.trainyard.client.stream.EventStream;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunView;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Clients that read runs and events for a short time and then disconnect. For one thread. */
record ShortVisits(
    TrainyardClient client,
    SoakRequestLog requestLog,
    ScheduledExecutorService schedule,
    SplittableRandom random) {
  private static final int MAX_RUNS = 50;
  private static final int MAX_SECONDS = 60;
  private static final int POINTS = 2_000;

  /** Reads a random run with its metrics, and follows its events for up to a minute. */
  void visit() {
    try {
      List<RunView> runs = client.runs().list(RunQuery.all(MAX_RUNS)).runs();
      if (!runs.isEmpty()) {
        visit(runs.get(random.nextInt(runs.size())).runId());
      }
    } catch (TrainyardException e) {
      requestLog.requestRefused("visit", e);
    }
  }

  private void visit(String run) {
    try {
      client.runs().metrics(run, POINTS);
      EventStream stream = client.stream(run, event -> {});
      var unused =
          schedule.schedule(stream::close, random.nextInt(1, MAX_SECONDS + 1), TimeUnit.SECONDS);
      requestLog.requestAccepted("visit");
    } catch (TrainyardException e) {
      if (!requestLog.isExplainedByDeletion(run, e)) {
        throw e;
      }
    }
  }
}
