package io.trainyard.node.helper;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Gets the jobs of an attempt done: posts them for helpers, and does each that no other worker has
 * claimed. While Redis fails, it does them all. For the training thread.
 */
public final class JobOwner {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private final JobBoard board;
  private final SharedJobs jobs;
  private final Listener listener;
  private final ExchangeBackoff redis;
  private final Set<String> open = new LinkedHashSet<>();

  /** Follows the work. Each method may throw to stop it. */
  public interface Listener {
    /** Called about every second, or more often. */
    void step();

    /** Waits, because other workers have claimed all open jobs. */
    void await(Duration time);

    /** This worker is ready for its first job. */
    default void prepared() {}

    default void done(String job, String worker) {}
  }

  public JobOwner(JobBoard board, SharedJobs jobs, Listener listener, LongSupplier nanoTime) {
    this.board = board;
    this.jobs = jobs;
    this.listener = listener;
    this.redis = new ExchangeBackoff(board.runId(), nanoTime);
  }

  /** Returns when the results of these jobs are stored. */
  public void finish(Collection<String> missing) {
    open.addAll(missing);
    try {
      // Helpers prepare at the same time.
      post();
      jobs.prepare(this::step);
      listener.prepared();
      while (!open.isEmpty()) {
        step();
        if (!doNext() && !open.isEmpty()) {
          listener.await(CHECK_INTERVAL);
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
      // A result makes further jobs possible, which helpers can do while this worker is busy.
      next().forEach(job -> jobs.doneBy(job).ifPresent(worker -> done(job, worker)));
      if (open.size() == wanted.size() && !doNext() && open.size() == wanted.size()) {
        listener.await(CHECK_INTERVAL);
      }
    }
  }

  void clear() {
    redis.run(board::clear);
  }

  /** For other requests of the attempt, which are to pause together with those of this owner. */
  ExchangeBackoff redis() {
    return redis;
  }

  private void step() {
    listener.step();
    post();
  }

  private void post() {
    redis.run(() -> board.post(next()));
  }

  private List<String> next() {
    return open.stream().limit(JobBoard.MOST_POSTED).toList();
  }

  /** Notes what others have done, and does the first free jobs. Returns whether there was one. */
  private boolean doNext() {
    List<String> claimed = new ArrayList<>();
    int wanted = jobs.atOnce();
    for (Iterator<String> next = next().iterator(); next.hasNext() && claimed.size() < wanted; ) {
      String job = next.next();
      Optional<String> worker = jobs.doneBy(job);
      if (worker.isPresent()) {
        done(job, worker.get());
      } else if (claim(job)) {
        claimed.add(job);
      }
    }
    if (!claimed.isEmpty()) {
      run(claimed);
      claimed.forEach(job -> done(job, board.worker()));
    }
    return !claimed.isEmpty();
  }

  private boolean claim(String job) {
    return redis.ask(() -> board.claim(job)).orElse(true);
  }

  private void run(List<String> claimed) {
    try {
      jobs.run(
          claimed,
          () -> {
            step();
            claimed.forEach(this::claim);
          });
    } catch (RuntimeException e) {
      redis.run(() -> claimed.forEach(board::release));
      throw e;
    }
  }

  private void done(String job, String worker) {
    open.remove(job);
    listener.done(job, worker);
  }
}
