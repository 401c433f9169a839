package io.trainyard.node.dataset.loading;

import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.ItemSelector;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.parts.PartSchedule;
import io.trainyard.data.item.parts.PartStore;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * The chunks that a helper holds in memory: those of the training split, numbered from 0, and after
 * them those of the test split. One is fetched at a time, so that the first is soon complete.
 */
public final class FetchedChunks implements PartStore, AutoCloseable {
  private final ChunkSource training;
  private final ChunkSource test;
  private final int capacity;
  private final ItemSelector selector;
  private final Map<Integer, Future<Chunk>> fetches = new TreeMap<>();
  private final ExecutorService fetcher =
      Executors.newSingleThreadExecutor(DaemonThreads.named("part-fetch"));

  FetchedChunks(Function<Split, ChunkSource> sources, int itemsPerChunk, int capacity) {
    this.training = sources.apply(Split.TRAINING);
    this.test = sources.apply(Split.TEST);
    this.capacity = capacity;
    this.selector = ItemSelector.ofChunks(this::chunk, itemsPerChunk);
  }

  @Override
  public void hold(List<Integer> parts) {
    for (Integer part : List.copyOf(fetches.keySet())) {
      if (!parts.contains(part)) {
        Objects.requireNonNull(fetches.remove(part)).cancel(false);
      }
    }
    parts.forEach(part -> fetches.computeIfAbsent(part, id -> fetcher.submit(() -> load(id))));
  }

  private Chunk load(int part) throws IOException {
    return part < training.chunks() ? training.load(part) : test.load(part - training.chunks());
  }

  @Override
  public PartSchedule.Holding holding() {
    List<Integer> held = new ArrayList<>();
    fetches.forEach((part, fetch) -> {
      if (fetch.isDone()) {
        var _ = DatasetLoader.await(fetch);
        held.add(part);
      }
    });
    return new PartSchedule.Holding(held, capacity);
  }

  @Override
  public BatchLoader select(int[] indices) {
    return selector.select(indices);
  }

  private Chunk chunk(int part) {
    return DatasetLoader.await(Objects.requireNonNull(fetches.get(part)));
  }

  @Override
  public void close() {
    hold(List.of());
    fetcher.shutdownNow();
  }
}
