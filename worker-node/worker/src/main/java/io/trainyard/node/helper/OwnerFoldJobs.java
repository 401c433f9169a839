package io.trainyard.node.helper;

import io.trainyard.contract.run.RunWorkers;
import io.trainyard.engine.train.folds.FoldJob;
import io.trainyard.engine.train.folds.FoldResult;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.engine.train.folds.FoldWorkers;
import io.trainyard.node.helper.ledger.FoldThroughput;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.jobs.SharedJobs;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Shares the fold jobs of an attempt with helpers. It keeps the start of each open job in the
 * {@link FoldStore}, and lets a {@link JobOwner} get the jobs done. {@link HelperFoldJobs} is the
 * helper's side. Only the training thread uses it.
 */
public final class OwnerFoldJobs implements FoldWorkers {
  private final FoldStore store;
  private final FoldTrainer trainer;
  private final JobOwner owner;
  private final FoldThroughput throughput;
  private final Consumer<RunWorkers> onMeasured;
  private final LongSupplier nanoTime;
  private final Map<String, FoldJob> open = new LinkedHashMap<>();
  private final Set<String> stored = new HashSet<>();
  private final Map<String, FoldResult> results = new LinkedHashMap<>();
  private BooleanSupplier stopped = () -> false;

  /**
   * @param board the attempt's board for fold jobs
   * @param onMeasured receives the recent throughput of each worker
   */
  public OwnerFoldJobs(
      JobBoard board,
      FoldTrainer trainer,
      WorkLedger ledger,
      Consumer<RunWorkers> onMeasured,
      LongSupplier nanoTime) {
    Jobs jobs = new Jobs();
    this.store = board.foldStore();
    this.trainer = trainer;
    this.owner = new JobOwner(board, jobs, jobs, ledger, nanoTime);
    this.throughput = new FoldThroughput(nanoTime);
    this.onMeasured = onMeasured;
    this.nanoTime = nanoTime;
  }

  @Override
  public Optional<List<FoldResult>> finishSome(List<FoldJob> wanted, BooleanSupplier isStopped) {
    stopped = isStopped;
    open.clear();
    wanted.forEach(job -> open.put(store.nameOf(job), job));
    results.clear();
    try {
      long startNanos = nanoTime.getAsLong();
      updateStore();
      throughput.addExchangeSince(startNanos);
      owner.finishAny(List.copyOf(open.keySet()));
    } catch (HelpStoppedException e) {
      return Optional.empty();
    }
    onMeasured.accept(throughput.add(results.values().stream().map(FoldResult::report).toList()));
    return Optional.of(List.copyOf(results.values()));
  }

  private void updateStore() {
    List<String> obsolete = stored.stream().filter(name -> !open.containsKey(name)).toList();
    obsolete.forEach(name -> owner.backoff().run(() -> store.delete(name)));
    obsolete.forEach(stored::remove);
    open.forEach((name, job) -> {
      if (!owner.backoff().isPaused() && stored.add(name)) {
        owner.backoff().run(() -> store.putJob(job));
      }
    });
  }

  @Override
  public void close() {
    owner.clear();
    open.clear();
    updateStore();
  }

  /** Runs fold jobs on the owner, whose results stay in memory. */
  private final class Jobs implements SharedJobs, JobOwner.Listener {
    @Override
    public boolean contains(String job) {
      return open.containsKey(job);
    }

    @Override
    public Optional<String> doneBy(String job) {
      long startNanos = nanoTime.getAsLong();
      Optional<FoldResult> result =
          owner.backoff().query(() -> store.result(job)).orElse(Optional.empty());
      throughput.addExchangeSince(startNanos);
      result.ifPresent(found -> results.put(job, found));
      return result.map(found -> found.report().worker());
    }

    @Override
    public void prepare(Runnable keepAlive) {
      // The owner has loaded the dataset.
    }

    @Override
    public int parallelism() {
      return trainer.jobsAtOnce();
    }

    @Override
    public void run(List<String> names, Runnable keepAlive) {
      List<FoldJob> jobs =
          names.stream().map(name -> Objects.requireNonNull(open.get(name))).toList();
      List<FoldResult> done =
          HelperFoldJobs.train(trainer, jobs, stopped, keepAlive, nanoTime)
              .orElseThrow(HelpStoppedException::new);
      for (int i = 0; i < names.size(); i++) {
        results.put(names.get(i), done.get(i));
      }
    }

    @Override
    public void close() {
      // The caller owns the trainer.
    }

    @Override
    public void step() {
      if (stopped.getAsBoolean()) {
        throw new HelpStoppedException();
      }
    }
  }
}
