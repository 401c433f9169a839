package io.trainyard.node.helper;

import io.trainyard.engine.extension.trees.blend.TreeTrainer;
import io.trainyard.engine.model.trees.TreeEnsemble;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.jobs.SharedJobs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Grows the trees of an attempt, on its owner or on a helper. A helper stores its trees in Redis,
 * and the owner collects all trees in memory.
 */
public final class TreeJobs implements SharedJobs {
  private static final String WORKER_SUFFIX = ":worker";

  private final JobBoard board;
  private final Function<Runnable, TreeTrainer> loader;
  private final LongSupplier nanoTime;
  private final Map<String, TreeTrainer.Job> jobs = new LinkedHashMap<>();
  private final Map<TreeTrainer.Job, TreeEnsemble> grown = new HashMap<>();
  private @Nullable TreeTrainer trainer;

  /** This is null on a helper. */
  private @Nullable JobOwner owner;

  /**
   * @param loader loads the dataset, and meanwhile calls the keep-alive that it is given
   */
  public TreeJobs(JobBoard board, Function<Runnable, TreeTrainer> loader, LongSupplier nanoTime) {
    this.board = board;
    this.loader = loader;
    this.nanoTime = nanoTime;
  }

  /**
   * Lets helpers start before the owner does; see {@link JobOwner#offer}. Only the owner calls it.
   */
  public void offer(JobOwner.Listener listener, WorkLedger ledger) {
    owner(listener, ledger).offer(missing());
  }

  /** Gets all jobs done, unless the listener throws. Only the owner calls it. */
  public Map<TreeTrainer.Job, TreeEnsemble> finish(JobOwner.Listener listener, WorkLedger ledger) {
    JobOwner finishing = owner(listener, ledger);
    try {
      finishing.finish(missing());
    } finally {
      owner = null;
    }
    return grown;
  }

  private JobOwner owner(JobOwner.Listener listener, WorkLedger ledger) {
    if (owner == null) {
      prepare(listener::step);
      owner = new JobOwner(board, this, listener, ledger, nanoTime);
    }
    return owner;
  }

  private List<String> missing() {
    return jobs.keySet().stream().filter(name -> !grown.containsKey(jobs.get(name))).toList();
  }

  @Override
  public boolean contains(String job) {
    return jobs.containsKey(job);
  }

  @Override
  public Optional<String> doneBy(String job) {
    return owner == null
        ? storedWorker(job)
        : owner.backoff().query(() -> fetchResult(job)).flatMap(workerId -> workerId);
  }

  @Override
  public String kindOf(String job) {
    return Objects.requireNonNull(jobs.get(job)).kind().key();
  }

  private Optional<String> storedWorker(String job) {
    return board
        .exchange()
        .get(job + WORKER_SUFFIX)
        .map(name -> new String(name, StandardCharsets.UTF_8));
  }

  private Optional<String> fetchResult(String job) {
    Optional<String> worker = storedWorker(job);
    Optional<TreeEnsemble> trees =
        worker
            .flatMap(workerId -> board.exchange().get(job))
            .map(Objects.requireNonNull(trainer)::read);
    trees.ifPresent(found -> grown.put(jobs.get(job), found));
    return worker.filter(workerId -> trees.isPresent());
  }

  @Override
  public void prepare(Runnable keepAlive) {
    if (trainer == null) {
      trainer = loader.apply(keepAlive);
      trainer.jobs().forEach(job -> jobs.put(board.nameOf(job.name()), job));
    }
  }

  @Override
  public int parallelism() {
    return Objects.requireNonNull(trainer).jobsAtOnce();
  }

  @Override
  public void run(List<String> names, Runnable keepAlive) {
    try {
      List<TreeEnsemble> results =
          Objects.requireNonNull(trainer)
              .train(
                  names.stream().map(jobs::get).toList(),
                  HelperFoldJobs.withKeepAlive(() -> false, keepAlive, nanoTime))
              .orElseThrow(HelpStoppedException::new);
      for (int i = 0; i < names.size(); i++) {
        keep(names.get(i), results.get(i));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void keep(String job, TreeEnsemble trees) {
    if (owner != null) {
      grown.put(jobs.get(job), trees);
    } else {
      board.exchange().put(job, trees.bytes());
      board.exchange().put(job + WORKER_SUFFIX, board.worker().getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    if (owner != null) {
      owner.clear();
    }
    trainer = null;
  }
}
