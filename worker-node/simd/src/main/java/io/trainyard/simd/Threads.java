package io.trainyard.simd;

import java.util.function.IntConsumer;

/** The threads that a network computes on. Its results do not depend on their number. */
public interface Threads {
  /** How many would work on a call now, with the calling one. */
  int free();

  /** Returns when all pieces are done. They may run at the same time and in any order. */
  void forEach(int pieces, IntConsumer piece);
}
