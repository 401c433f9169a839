package io.trainyard.engine.encoder;

import io.trainyard.contract.encoder.Encoder;
import java.io.IOException;
import java.util.Iterator;

/**
 * How many texts are longer than an encoder reads.
 *
 * @param texts all that are not empty
 * @param maxTokens the length to which they are cut
 */
public record CutTexts(int cut, int texts, int maxTokens) {
  /** Counts with the encoder's own tokenizer. Blocking. */
  public static CutTexts count(Encoder encoder, WeightsSource weights, Iterator<String> all)
      throws IOException {
    int maxTokens = TextEmbedding.maxTokens(encoder);
    int cut = 0;
    int texts = 0;
    // One more token tells a text that was cut from one that just fits.
    try (Tokenizer tokenizer = new Tokenizer(weights.path(encoder.files().get(1)), maxTokens + 1)) {
      while (all.hasNext()) {
        String text = all.next();
        texts += text.isEmpty() ? 0 : 1;
        cut += tokenizer.ids(text).length > maxTokens ? 1 : 0;
      }
    }
    return new CutTexts(cut, texts, maxTokens);
  }
}
