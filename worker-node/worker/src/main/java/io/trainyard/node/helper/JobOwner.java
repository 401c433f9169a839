package io.trainyard.node.helper;

import io.trainyard.node.helper.ledger.JobTally;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.jobs.SharedJobs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The owner's side of a {@link JobBoard}: it posts jobs for helpers, and runs each job that no
 * other worker has claimed. When none is left, it speculatively runs the jobs of stragglers too,
 * and the first result counts. So a slow or lost helper delays nothing. While Redis fails, the
 * owner runs all jobs. Only the training thread uses it.
 */
public final class JobOwner {
  private static final Logger LOG = LoggerFactory.getLogger(JobOwner.class);

  private final JobBoard board;
  private final SharedJobs jobs;
  private final Listener listener;
  private final ExchangeBackoff backoff;
  private final Set<String> open = new LinkedHashSet<>();
  private final JobTally tally;
  private final LongSupplier nanoTime;
  private long startedAt;
  private long renewedAt;

  /** Aborts a speculative run, because another worker has delivered a result first. */
  private static final class OvertakenException extends RuntimeException {}

  /** Observes the work. Each method may throw to stop it. */
  public interface Listener {
    /** This is called at least about once a second. */
    void step();

    /** This is called when this worker is ready for its first job. */
    default void prepared() {}

    default void done(String job, String worker) {}
  }

  public JobOwner(
      JobBoard board,
      SharedJobs jobs,
      Listener listener,
      WorkLedger ledger,
      LongSupplier nanoTime) {
    this.tally = new JobTally(ledger);
    this.nanoTime = nanoTime;
    this.startedAt = nanoTime.getAsLong();
    this.board = board;
    this.jobs = jobs;
    this.listener = listener;
    this.backoff = new ExchangeBackoff(board.runId(), nanoTime);
  }

  /**
   * Posts jobs for which the owner has no time yet, and collects the helpers' results. Call it
   * every few seconds with the jobs that are still missing, because values in Redis expire.
   */
  void offer(Collection<String> missing) {
    if (missing.isEmpty()) {
      return;
    }
    open.addAll(missing);
    // Jobs are claimed in order and each check costs a request, so stop at the first unfinished
    // job.
    for (String job : jobsToPost()) {
      if (collectResults(List.of(job)) > 0) {
        break;
      }
    }
    post();
    tally.addTimeAhead(nanoTime.getAsLong() - startedAt);
    startedAt = nanoTime.getAsLong();
  }

  /** Returns when the results of all these jobs are stored. */
  public void finish(Collection<String> missing) {
    open.addAll(missing);
    try {
      // Posting first lets the helpers load their data while the owner loads its own.
      post();
      jobs.prepare(this::step);
      listener.prepared();
      startedAt = nanoTime.getAsLong();
      while (!open.isEmpty()) {
        step();
        if (!runUnclaimedJobs() && !open.isEmpty()) {
          List<String> stragglers = lastPostedJobs();
          runSpeculatively(stragglers, () -> collectResults(stragglers) == 0);
        }
      }
    } finally {
      clear();
    }
  }

  /**
   * Posts these jobs in place of earlier ones, and returns when at least one is done. They stay
   * posted until {@link #clear}, so that helpers keep what they have loaded.
   */
  void finishAny(Collection<String> wanted) {
    open.clear();
    open.addAll(wanted);
    while (open.size() == wanted.size()) {
      step();
      // Return on the first result, because it allows further jobs that helpers can do while the
      // owner is busy.
      if (collectResults(jobsToPost()) == wanted.size()
          && !runUnclaimedJobs()
          && open.size() == wanted.size()) {
        runSpeculatively(lastPostedJobs(), () -> collectResults(jobsToPost()) < wanted.size());
      }
    }
  }

  void clear() {
    backoff.run(board::clear);
    tally.writeToLedger(nanoTime.getAsLong() - startedAt);
  }

  /** Lets the attempt's other requests to Redis share this backoff. */
  ExchangeBackoff backoff() {
    return backoff;
  }

  private void step() {
    listener.step();
    post();
  }

  private void post() {
    backoff.run(() -> board.post(jobsToPost()));
  }

  private List<String> jobsToPost() {
    return open.stream().limit(JobBoard.MAX_POSTED_JOBS).toList();
  }

  /**
   * Collects finished results, and runs the first unclaimed jobs. Returns whether there were any.
   */
  private boolean runUnclaimedJobs() {
    List<String> claimed = new ArrayList<>();
    int wanted = jobs.parallelism();
    for (Iterator<String> candidates = jobsToPost().iterator();
        candidates.hasNext() && claimed.size() < wanted; ) {
      String job = candidates.next();
      Optional<String> worker = jobs.doneBy(job);
      if (worker.isPresent()) {
        done(job, worker.get());
      } else if (claim(job)) {
        claimed.add(job);
      }
    }
    if (!claimed.isEmpty()) {
      runClaimed(claimed);
    }
    return !claimed.isEmpty();
  }

  private boolean claim(String job) {
    return backoff.query(() -> board.claim(job)).orElse(true);
  }

  /** Returns the jobs that other workers began last, and so will probably finish last. */
  private List<String> lastPostedJobs() {
    List<String> posted = jobsToPost();
    return posted.subList(Math.max(0, posted.size() - jobs.parallelism()), posted.size());
  }

  /** Collects the stored results of these jobs, and returns how many of them are still open. */
  private long collectResults(List<String> names) {
    for (String job : names) {
      if (open.contains(job)) {
        jobs.doneBy(job).ifPresent(worker -> done(job, worker));
      }
    }
    return names.stream().filter(open::contains).count();
  }

  private void runSpeculatively(List<String> names, BooleanSupplier overtaken) {
    try {
      run(
          names,
          () -> {
            step();
            if (overtaken.getAsBoolean()) {
              throw new OvertakenException();
            }
          });
    } catch (OvertakenException e) {
      LOG.debug("another worker was first with one of {}", names);
    }
  }

  private void run(List<String> names, Runnable keepAlive) {
    long startNanos = nanoTime.getAsLong();
    jobs.run(names, keepAlive);
    double nanosPerJob = (double) (nanoTime.getAsLong() - startNanos) / names.size();
    names.forEach(job -> tally.addOwnerTime(jobs.kindOf(job), nanosPerJob));
    names.stream().filter(open::contains).toList().forEach(job -> done(job, board.worker()));
  }

  private void renew(List<String> claimed) {
    listener.step();
    if (nanoTime.getAsLong() - renewedAt >= board.renewalNanos()) {
      renewedAt = nanoTime.getAsLong();
      post();
      claimed.forEach(this::claim);
    }
  }

  private void runClaimed(List<String> claimed) {
    try {
      renewedAt = nanoTime.getAsLong();
      run(claimed, () -> renew(claimed));
    } catch (RuntimeException e) {
      backoff.run(() -> claimed.forEach(board::unclaim));
      throw e;
    }
  }

  private void done(String job, String worker) {
    open.remove(job);
    tally.count(jobs.kindOf(job), worker);
    listener.done(job, worker);
  }
}
