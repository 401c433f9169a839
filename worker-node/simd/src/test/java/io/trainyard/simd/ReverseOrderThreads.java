package io.trainyard.simd;

import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Does the last piece first, so that a piece that writes into the next one is noticed. */
public record ReverseOrderThreads(int free) implements Threads {
  @Override
  public void forEach(int pieces, IntConsumer piece) {
    IntStream.range(0, pieces).forEach(i -> piece.accept(free == 1 ? i : pieces - 1 - i));
  }
}
