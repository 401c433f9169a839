package io.trainyard.node.embedding;

import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.encoder.Embedder;
import io.trainyard.node.dataset.loading.ChunkReadRetryPolicy;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.jobs.SharedJobs;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A dataset as an encoder sees it: the jobs that encode it, and their results. For one thread. */
public final class EncodedDataset implements SharedJobs {
  /** This is a quarter of the posted jobs, so that other workers find free ones. */
  private static final int MAX_JOBS_AT_ONCE = 64;

  private final StoredEmbeddings stored;
  private final InheritedEmbeddings inherited;
  private final RawItems raw;
  private final Callable<Embedder> opening;
  private final String worker;
  private final ChunkReadRetryPolicy retry;
  private final Map<Split, List<EncodingJob>> splits = new EnumMap<>(Split.class);
  private final Map<String, EncodingJob> byName = new LinkedHashMap<>();
  private @Nullable BackgroundEncoder<Embedder> embedder;

  /**
   * @param chunks gives the dataset's own chunks
   * @param opening loads the encoder
   * @param retry sends each request for embeddings
   */
  public EncodedDataset(
      StoredEmbeddings stored,
      VersionChain version,
      Function<Split, ChunkSource> chunks,
      Callable<Embedder> opening,
      String worker,
      ChunkReadRetryPolicy retry) {
    this.stored = stored;
    this.inherited = new InheritedEmbeddings(version, stored, retry);
    this.raw = new RawItems(chunks);
    this.opening = opening;
    this.worker = worker;
    this.retry = retry;
    for (Split split : Split.values()) {
      List<EncodingJob> jobs = stored.jobs(split);
      splits.put(split, jobs);
      jobs.forEach(job -> byName.putIfAbsent(job.name(), job));
    }
  }

  /**
   * Returns the jobs without an intact result, each with the number of items that need the encoder.
   * Stores the results that earlier versions of the dataset have all the items for.
   *
   * @param step called after every few jobs; throws to stop
   */
  public Map<String, Integer> missing(Runnable step) {
    Map<String, Integer> missing = new LinkedHashMap<>();
    List<EncodingJob> all = splits.values().stream().flatMap(List::stream).toList();
    for (List<EncodingJob> group : StoredEmbeddings.groups(all).toList()) {
      List<Optional<StoredEmbeddings.Result>> results =
          retry.call(() -> stored.read(group).toList());
      for (int i = 0; i < group.size(); i++) {
        int lacking = results.get(i).isEmpty() ? inherit(group.get(i), step) : 0;
        if (lacking > 0) {
          // A dataset can have the same chunk several times.
          missing.merge(group.get(i).name(), lacking, Integer::sum);
        }
      }
      step.run();
    }
    return missing;
  }

  /** Returns how many items still need the encoder. If none does, it stores the job's result. */
  private int inherit(EncodingJob job, Runnable step) {
    Map<Integer, ByteBuffer> known = inherited.of(job);
    if (known.size() == job.items()) {
      store(new JobRecords(job, raw.chunksOf(List.of(job), step).get(0), stored, known));
    }
    return job.items() - known.size();
  }

  /** Returns the embeddings of a split, for a training; all jobs must be done. */
  public ChunkSource chunks(Split split) {
    return new EncodedChunks(stored, splits.getOrDefault(split, List.of()), retry);
  }

  @Override
  public boolean contains(String job) {
    return byName.containsKey(job);
  }

  @Override
  public Optional<String> doneBy(String job) {
    return retry.call(() -> stored.read(named(job))).map(StoredEmbeddings.Result::worker);
  }

  @Override
  public void prepare(Runnable step) {
    embedder(step);
  }

  private Embedder embedder(Runnable step) {
    if (embedder == null) {
      embedder = BackgroundEncoder.load(opening, Embedder::close);
    }
    return embedder.await(step);
  }

  @Override
  public void prefetch(List<String> names) {
    raw.warmCache(names.stream().map(this::named).toList());
  }

  /** Takes one job per thread, which lasts as long as one job and leaves others the rest. */
  @Override
  public int parallelism() {
    return Math.min(MAX_JOBS_AT_ONCE, ComputeThreads.shared().allowed());
  }

  /** The threads take portions and not whole jobs, because jobs and cores differ in their speed. */
  @Override
  public void run(List<String> names, Runnable step) {
    List<EncodingJob> jobs = names.stream().map(this::named).toList();
    List<Chunk> chunks = raw.chunksOf(jobs, step);
    List<JobRecords.Portion> portions =
        IntStream.range(0, jobs.size())
            .mapToObj(
                i -> new JobRecords(jobs.get(i), chunks.get(i), stored, inherited.of(jobs.get(i))))
            .flatMap(job -> job.portions().stream())
            .toList();
    Embedder loaded = embedder(step);
    var _ =
        StoppableWork.map(
            portions.size(), loaded.maxBatchSize(), step, i -> encode(portions.get(i), loaded));
  }

  /** The thread that completes a job stores it, while the others go on. */
  private EncodingJob encode(JobRecords.Portion portion, Embedder loaded) {
    return portion.encode(loaded) ? store(portion.of()) : portion.of().job();
  }

  private EncodingJob store(JobRecords done) {
    return retry.call(() -> {
      stored.write(done.job(), worker, done.records());
      return done.job();
    });
  }

  private EncodingJob named(String job) {
    return Optional.ofNullable(byName.get(job)).orElseThrow();
  }

  @Override
  public void close() {
    if (embedder != null) {
      embedder.close();
      embedder = null;
    }
  }
}
