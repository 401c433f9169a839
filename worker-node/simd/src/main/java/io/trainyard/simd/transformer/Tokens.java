package io.trainyard.simd.transformer;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The tokens that a layer computes, as rows of its matrices.
 *
 * @param sequences the rows of each text or picture
 * @param rows those of all sequences
 */
@SuppressWarnings("ArrayRecordComponent")
record Tokens(List<int[]> sequences, int[] rows) {
  static Tokens of(List<int[]> sequences) {
    return new Tokens(sequences, sequences.stream().flatMapToInt(IntStream::of).toArray());
  }

  /** The first token of each sequence. */
  Tokens classTokens() {
    return of(sequences.stream().map(sequence -> new int[] {sequence[0]}).toList());
  }
}
