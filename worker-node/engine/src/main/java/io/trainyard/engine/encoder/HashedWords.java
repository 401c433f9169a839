package io.trainyard.engine.encoder;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/**
 * A bag of words and character 4-grams, by feature hashing (Weinberger et al., 2009), so it needs
 * no vocabulary. It catches the names, codes and misspellings that an encoder blurs. Stored models
 * and exported programs rely on every detail of it.
 */
public final class HashedWords {
  /** The number of features, which all texts of an item share. */
  public static final int SIZE = 4096;

  /** The approximate Euclidean norm of each text's features. */
  public static final int LENGTH = 20;

  private static final int NGRAM_LENGTH = 4;

  /** A word is a run of letters and digits, or one punctuation mark of ASCII. */
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+|[!-/:-@\\[-`{-~]");

  private HashedWords() {}

  /** Each hash adds to one feature. Its sign lets collisions cancel on average. */
  static float[] of(List<String> texts) {
    float[] features = new float[SIZE];
    for (int column = 0; column < texts.size(); column++) {
      int[] hashes = hashes(texts.get(column));
      for (int hash : hashes) {
        float weight = (float) (LENGTH / Math.sqrt(hashes.length));
        // The column shifts the index, so that a word in another column is another feature.
        features[Math.floorMod(hash + column, SIZE)] += hash < 0 ? -weight : weight;
      }
    }
    return features;
  }

  /**
   * Returns the distinct CRC-32 values of each word, with a blank on both sides, and of its
   * n-grams.
   */
  private static int[] hashes(String text) {
    IntStream.Builder hashes = IntStream.builder();
    Matcher words = WORD.matcher(text.toLowerCase(Locale.ROOT));
    while (words.find()) {
      int[] word = (" " + words.group() + " ").codePoints().toArray();
      hashes.add(hash(word, 0, word.length));
      for (int start = 0; start + NGRAM_LENGTH <= word.length; start++) {
        hashes.add(hash(word, start, NGRAM_LENGTH));
      }
    }
    return hashes.build().distinct().toArray();
  }

  private static int hash(int[] word, int start, int length) {
    CRC32 checksum = new CRC32();
    checksum.update(new String(word, start, length).getBytes(StandardCharsets.UTF_8));
    return (int) checksum.getValue();
  }
}
