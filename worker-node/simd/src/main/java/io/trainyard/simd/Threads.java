package io.trainyard.simd;

import java.util.function.IntConsumer;

/** The threads that a network computes on. Its results do not depend on their number. */
public interface Threads {
  /** Returns how many threads would work on a call now, including the calling one. */
  int free();

  /**
   * Returns when all pieces are done. They may run at the same time and in any order. The calling
   * thread takes no other work meanwhile, so its working memory stays as it is.
   */
  void forEach(int pieces, IntConsumer piece);
}
