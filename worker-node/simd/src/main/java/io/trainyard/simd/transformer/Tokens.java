package io.trainyard.simd.transformer;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A selection of tokens, as indices of rows in the {@link Activations}.
 *
 * @param sequences the rows of each text or picture
 * @param rows the rows of all sequences together
 */
@SuppressWarnings("ArrayRecordComponent")
record Tokens(List<int[]> sequences, int[] rows) {
  static Tokens of(List<int[]> sequences) {
    return new Tokens(sequences, sequences.stream().flatMapToInt(IntStream::of).toArray());
  }

  /** Returns the first token of each sequence. */
  Tokens classTokens() {
    return of(sequences.stream().map(sequence -> new int[] {sequence[0]}).toList());
  }
}
