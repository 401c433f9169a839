package io.trainyard.engine.vectors;

import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.simd.Threads;
import java.util.function.IntConsumer;

/** Lets the fast path compute on the threads of the process. */
public enum SharedThreads implements Threads {
  INSTANCE;

  @Override
  public int free() {
    return ComputeThreads.shared().free();
  }

  @Override
  public void forEach(int pieces, IntConsumer piece) {
    ComputeThreads.shared().forEach(pieces, piece);
  }
}
