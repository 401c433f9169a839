package io.trainyard.tools.soak;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import java.util.List;
import java.util.SplittableRandom;

/** Sends random requests to pause, resume, steer, prioritize or cancel runs. For one thread. */
record RandomRunRequests(RunsClient runs, SoakRequestLog requestLog, SplittableRandom random) {
  private static final int MAX_RUNS = 50;

  /** Sends one request for a random unfinished run, if there is one. */
  void sendOne() {
    try {
      List<RunView> living =
          runs.list(RunQuery.all(MAX_RUNS)).runs().stream()
              .filter(run -> !run.state().isTerminal())
              .toList();
      if (!living.isEmpty()) {
        sendTo(living.get(random.nextInt(living.size())));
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
    int choice = random.nextInt(10);
    if (choice < 4) {
      send("pause", () -> runs.pause(run.runId()));
    } else if (choice < 5) {
      send("cancel", () -> runs.cancel(run.runId()));
    } else if (choice < 8) {
      double rate = 0.0005 * random.nextInt(1, 5);
      send("steer", () -> runs.steer(run.runId(), new SteerRequest(rate, null)));
    } else {
      send("prioritize", () -> runs.prioritize(run.runId(), random.nextInt(-5, 6)));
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
}
