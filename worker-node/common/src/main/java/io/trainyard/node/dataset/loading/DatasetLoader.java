package io.trainyard.node.dataset.loading;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.data.item.TemporaryFolder;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.dataset.stored.ItemMetadata;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.lookup.NotFound;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads datasets for a worker: into memory up to a limit, streamed in chunks above it. Fetches a
 * few chunks at once. Safe for use by any thread.
 */
public final class DatasetLoader implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DatasetLoader.class);

  /** More threads than cores would not help: most of the time goes into decompression. */
  private static final int FETCH_THREADS =
      Math.max(2, Math.min(4, Runtime.getRuntime().availableProcessors()));

  /** In a local cluster, Kafka and Cassandra write to the same disk. */
  private static final long DISK_RESERVE_BYTES = 1_000_000_000;

  private final DatasetCatalog catalog;
  private final BlobCache cache;
  private final DatasetMemoryLimits limits;
  private final TemporaryFolder files;
  private final ExecutorService fetchers;

  /**
   * @param folder for the temporary files of streamed datasets
   */
  public DatasetLoader(
      DatasetCatalog catalog, BlobCache cache, DatasetMemoryLimits limits, Path folder) {
    this.catalog = catalog;
    this.cache = cache;
    this.limits = limits;
    this.files = new TemporaryFolder(folder, DISK_RESERVE_BYTES);
    this.fetchers = Executors.newFixedThreadPool(FETCH_THREADS, DaemonThreads.named("chunk-fetch"));
  }

  private DatasetLoader(DatasetLoader shared, DatasetMemoryLimits limits) {
    this.catalog = shared.catalog;
    this.cache = shared.cache;
    this.limits = limits;
    this.files = shared.files;
    this.fetchers = shared.fetchers;
  }

  /** Returns a view that leaves room for a network of this size. Close only the original. */
  public DatasetLoader beside(long networkBytes) {
    return new DatasetLoader(this, limits.beside(networkBytes));
  }

  /**
   * Loads a dataset; the policy sends each request for a chunk, also during streaming. Blocking.
   *
   * @param id the complete id
   * @throws CorruptDatasetException if a stored chunk is damaged
   * @throws TrainyardException if a store is down or the dataset does not exist
   */
  public LoadedDataset load(
      String id, LoadProgressListener progress, ChunkReadRetryPolicy retryPolicy) {
    DatasetManifest manifest = retryPolicy.call(() -> manifest(id));
    ChunkReadCounts reads = new ChunkReadCounts();
    LoadedDataset loaded =
        load(
            manifest,
            split -> new CachedChunkSource(manifest, split, cache, reads, retryPolicy),
            reads,
            progress);
    log.atInfo()
        .addKeyValue("dataset", id)
        .addKeyValue("chunks", manifest.chunks())
        .addKeyValue("cached", reads.hits())
        .addKeyValue("stored", reads.misses())
        .log("A dataset was loaded");
    return loaded;
  }

  public TemporaryFolder temporaryFiles() {
    return files;
  }

  public String describeReads(LoadedDataset dataset) {
    return cache.describeReads(dataset.reads().hits(), dataset.reads().misses());
  }

  /** Loads other chunks in place of the dataset's own, such as its embeddings. */
  public LoadedDataset load(
      DatasetManifest manifest,
      Function<Split, ChunkSource> chunks,
      LoadProgressListener progress) {
    return load(manifest, chunks, new ChunkReadCounts(), progress);
  }

  private LoadedDataset load(
      DatasetManifest manifest,
      Function<Split, ChunkSource> chunks,
      ChunkReadCounts reads,
      LoadProgressListener progress) {
    LoadOperation load = new LoadOperation(manifest, chunks, progress);
    int window = limits.fits(load.chunks) ? 0 : limits.streamedWindow();
    return new LoadedDataset(
        manifest,
        load.loadSplit(Split.TRAINING, window),
        load.loadSplit(Split.VALIDATION, window),
        load.loadSplit(Split.TEST, window),
        reads);
  }

  /**
   * Loads the training items so that they have the order that they have on another worker.
   *
   * @param window the number of chunks that the other worker shuffles together; 0 if it holds all
   * @return empty if this worker has too little memory for that
   */
  public Optional<SplitData> loadTraining(
      DatasetManifest manifest,
      Function<Split, ChunkSource> chunks,
      int window,
      LoadProgressListener progress) {
    LoadOperation load = new LoadOperation(manifest, chunks, progress);
    if (window == 0 ? !limits.fits(load.chunks) : !limits.allowsWindow(window)) {
      return Optional.empty();
    }
    return Optional.of(load.loadSplit(Split.TRAINING, window));
  }

  /** Opens the chunks of a dataset for a helper, without reading any yet. */
  public FetchedChunks openParts(Function<Split, ChunkSource> chunks, int itemsPerChunk) {
    return new FetchedChunks(chunks, itemsPerChunk, limits.heldChunks());
  }

  /** Returns the stored chunks of a split, none of which is read yet. */
  public ChunkSource chunks(
      DatasetManifest manifest, Split split, ChunkReadRetryPolicy retryPolicy) {
    return new CachedChunkSource(manifest, split, cache, new ChunkReadCounts(), retryPolicy);
  }

  /** The groups of a dataset's items. Blocking; throws as {@link #load} does. */
  public ItemGroups groups(DatasetManifest manifest, ChunkReadRetryPolicy retryPolicy) {
    VersionChain version = versions(manifest, retryPolicy);
    return version.withFoldHistory(ItemMetadata.groups(manifest, version.blobs()));
  }

  /** Returns the dataset as a version, of which nothing is read yet. */
  public VersionChain versions(DatasetManifest manifest, ChunkReadRetryPolicy retryPolicy) {
    return VersionChain.of(
        manifest,
        id -> retryPolicy.call(() -> manifest(id)),
        id -> retryPolicy.call(() -> cache.bytes(id)));
  }

  /** The manifest of a dataset, without its chunks. Blocking; throws as {@link #load} does. */
  public DatasetManifest manifest(String id) {
    try {
      return catalog.manifest(id);
    } catch (CorruptBlobException e) {
      throw new CorruptDatasetException(id, e);
    }
  }

  /** Returns the warnings of a dataset's import; none if the dataset has been removed. */
  public List<String> warnings(String id) {
    return NotFound.asEmpty(ErrorCode.DATASET_NOT_FOUND, () -> catalog.find(id).warnings())
        .orElse(List.of());
  }

  @Override
  public void close() {
    fetchers.shutdownNow();
  }

  private final class LoadOperation {
    private final DatasetManifest manifest;
    private final Function<Split, ChunkSource> sources;
    private final LoadProgressListener progress;
    private final int chunks;
    private int loaded;

    LoadOperation(
        DatasetManifest manifest,
        Function<Split, ChunkSource> sources,
        LoadProgressListener progress) {
      this.manifest = manifest;
      this.sources = sources;
      this.progress = progress;
      this.chunks = Stream.of(Split.values()).map(sources).mapToInt(ChunkSource::chunks).sum();
    }

    SplitData loadSplit(Split split, int window) {
      ChunkSource source = sources.apply(split);
      long items = SplitChunks.of(manifest, split).split().items();
      return window == 0
          ? loadAll(source)
          : new StreamedSplitData(source, items, window, fetchers, files);
    }

    private SplitData loadAll(ChunkSource source) {
      List<Future<Chunk>> fetches = new ArrayList<>();
      for (int i = 0; i < source.chunks(); i++) {
        int index = i;
        fetches.add(
            fetchers.submit(() ->
                source instanceof CachedChunkSource cached
                    ? cached.get(index)
                    : source.load(index)));
      }
      try {
        List<Chunk> all = new ArrayList<>();
        for (Future<Chunk> fetch : fetches) {
          all.add(await(fetch));
          loaded++;
          progress.loaded(loaded, chunks);
        }
        return new InMemorySplitData(all);
      } finally {
        fetches.forEach(fetch -> fetch.cancel(true));
      }
    }
  }

  static Chunk await(Future<Chunk> fetch) {
    try {
      return fetch.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TrainyardException known) {
        throw known;
      }
      if (e.getCause() instanceof IOException outage) {
        throw new TrainyardException(
            ErrorCode.NOT_READY, "The data cannot be read: " + outage.getMessage(), outage);
      }
      throw new TrainyardException(ErrorCode.INTERNAL, "A chunk could not be loaded.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainyardException(
          ErrorCode.NOT_READY, "Interrupted while a dataset was being loaded.", e);
    }
  }
}
