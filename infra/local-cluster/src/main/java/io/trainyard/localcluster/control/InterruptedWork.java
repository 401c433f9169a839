package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.mode.MoveCommit;
import io.trainyard.localcluster.running.LocalCluster;
import io.trainyard.localcluster.storage.Commit;
import io.trainyard.localcluster.storage.Job;
import io.trainyard.system.file.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finishes or takes back a backup, a restore or a move whose process has ended. Blocking.
 *
 * @param notes receives sentences that say what was done
 */
public record InterruptedWork(TrainyardHome home, Consumer<String> notes) {
  /** How a job has ended, with a sentence about what is left. */
  record Outcome(boolean finished, String sentence) {}

  /**
   * Runs at the start of each command. Never waits, and ignores work that is still under way. In
   * the usual case, it only looks at a few file names.
   *
   * @return what ran before, if it was stopped and not started again
   */
  public Optional<SupervisorOptions> settleIfIdle() throws IOException, InterruptedException {
    if (!Files.exists(home.downtimeFile()) && !MoveCommit.isUnfinished(home)) {
      return Optional.empty();
    }
    Optional<LockFile> idle = LockFile.tryAcquire(home.launchLock());
    if (idle.isEmpty()) {
      DowntimeFile.read(home)
          .flatMap(DowntimeFile::commit)
          .ifPresent(job -> notes.accept("A " + job.description() + " is under way."));
      return Optional.empty();
    }
    LockFile lock = idle.get();
    try (lock) {
      return settle().map(restart -> restart.options(home));
    }
  }

  /** Needs the launch lock. The restart stays recorded until a start or a wanted stop. */
  public Optional<Restart> settle() throws IOException, InterruptedException {
    SupervisorClient supervisor = new SupervisorClient(home);
    if (MoveCommit.isUnfinished(home) && supervisor.process().isEmpty()) {
      String outcome = MoveCommit.outcome(home);
      LocalCluster.cleanUp(home);
      notes.accept(outcome);
    }
    Optional<DowntimeFile> found = DowntimeFile.read(home);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Optional<Commit> job = found.get().commit();
    if (job.isPresent()) {
      Outcome outcome = end(found.get(), job.get());
      notes.accept(
          "A %s was interrupted, and has now been %s. %s"
              .formatted(
                  job.get().description(),
                  outcome.finished() ? "finished" : "taken back",
                  outcome.sentence()));
    }
    if (supervisor.status().filter(now -> now.phase().isAlive()).isPresent()) {
      DowntimeFile.forget(home);
      return Optional.empty();
    }
    return Optional.ofNullable(found.get().restart());
  }

  /** If even taking back fails, the job stays recorded, so that nothing starts on half the data. */
  Outcome end(DowntimeFile state, Commit job) throws InterruptedException {
    try {
      Outcome outcome =
          state.committed() ? finish(state, job) : new Outcome(false, job.takeBack(home));
      DowntimeFile.withoutJob(state.restart()).write(home);
      return outcome;
    } catch (IOException e) {
      throw new LocalClusterException(
          "An unfinished %s can neither be finished nor taken back (%s). Your data is still in %s; the next command tries again."
              .formatted(job.description(), e, home.folder()),
          e);
    }
  }

  private Outcome finish(DowntimeFile state, Commit job) throws IOException, InterruptedException {
    try {
      for (Job.Step step : job.finish(home)) {
        step.run();
      }
      return new Outcome(true, job.result(home));
    } catch (IOException e) {
      job.reopen(home);
      state.with(job, false).write(home);
      return new Outcome(false, "It could not be finished (" + e + "). " + job.takeBack(home));
    }
  }
}
