package io.trainyard.engine.encoder;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/**
 * Tells which words and parts of words texts contain, by feature hashing (Weinberger et al., 2009),
 * without a vocabulary. It catches the names, codes and misspellings that an encoder blurs. Stored
 * models and exported programs rely on every detail of it.
 */
public final class HashedWords {
  /** How many numbers all texts of an item share. */
  public static final int SIZE = 4096;

  /** About the length of each text's numbers as a vector. */
  public static final int LENGTH = 20;

  private static final int NGRAM_LENGTH = 4;

  /** Letters and digits, or one punctuation mark of ASCII. */
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+|[!-/:-@\\[-`{-~]");

  private HashedWords() {}

  /** Each hash adds to one number. Its sign lets collisions cancel on average. */
  static float[] of(List<String> texts) {
    float[] features = new float[SIZE];
    for (int column = 0; column < texts.size(); column++) {
      int[] hashes = hashes(texts.get(column));
      for (int hash : hashes) {
        float weight = (float) (LENGTH / Math.sqrt(hashes.length));
        // Shifted, so that a word in another column is another feature.
        features[Math.floorMod(hash + column, SIZE)] += hash < 0 ? -weight : weight;
      }
    }
    return features;
  }

  /** The different CRC-32 of each word between blanks, and of all its parts of four characters. */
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
