package io.trainyard.engine.model;

import io.trainyard.data.threads.ComputeThreads;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Runs the networks of several folds in parallel if they are small. A large network uses all
 * threads by itself, so large ones run one after the other.
 */
public final class ParallelInference {
  /** The limit for the working memory of all networks, which the heap must hold at once. */
  private static final long MAX_WORKING_BYTES = 48 << 20;

  private ParallelInference() {}

  /**
   * Returns the results in the order of the networks. The work may use only the network whose index
   * it receives.
   */
  public static <T> List<T> map(List<Network> networks, IntFunction<T> work) {
    if (networks.size() == 1 || !areSmall(networks)) {
      return IntStream.range(0, networks.size()).mapToObj(work).toList();
    }
    AtomicReferenceArray<T> results = new AtomicReferenceArray<>(networks.size());
    ComputeThreads.shared().forEach(networks.size(), i -> results.set(i, work.apply(i)));
    return IntStream.range(0, networks.size()).mapToObj(results::get).toList();
  }

  /** DL4J's own layers keep native memory for each thread, so they stay on the calling one. */
  private static boolean areSmall(List<Network> networks) {
    OptionalLong each = networks.get(0).heapBytes();
    return networks.stream().allMatch(Network::isFast)
        && networks.stream().distinct().count() == networks.size()
        && each.orElse(MAX_WORKING_BYTES) * networks.size() <= MAX_WORKING_BYTES;
  }
}
