package io.trainyard.data.table.column;

import java.util.Arrays;

/**
 * Counts different texts in the order of their first appearance, up to a limit. Looks a cell up
 * without creating a string. Not thread-safe.
 */
final class WordCounts {
  private static final int FIRST_CAPACITY = 8;

  /** 2^32 divided by the golden ratio. */
  private static final int SPREAD = 0x9E3779B9;

  private final int limit;
  private String[] words = new String[FIRST_CAPACITY];
  private long[] counts = new long[FIRST_CAPACITY];

  /** The positions of the words plus 1, at places given by their hash; at least half are 0. */
  private int[] places = new int[2 * FIRST_CAPACITY];

  private int size;

  WordCounts(int limit) {
    this.limit = limit;
  }

  /** Counts a text; returns false if it is new and there is no room for another one. */
  boolean count(CharSequence text) {
    int place = place(text);
    int known = places[place] - 1;
    if (known >= 0) {
      counts[known]++;
    } else if (size < limit) {
      add(text.toString(), place);
    } else {
      return false;
    }
    return true;
  }

  private void add(String word, int place) {
    words[size] = word;
    counts[size] = 1;
    places[place] = ++size;
    if (size == words.length) {
      grow();
    }
  }

  private void grow() {
    words = Arrays.copyOf(words, 2 * size);
    counts = Arrays.copyOf(counts, 2 * size);
    places = new int[4 * size];
    for (int i = 0; i < size; i++) {
      places[place(words[i])] = i + 1;
    }
  }

  /** Returns the position of a text, or -1 if it was not counted. */
  int indexOf(CharSequence text) {
    return places[place(text)] - 1;
  }

  private int place(CharSequence text) {
    int hash = 0;
    for (int i = 0; i < text.length(); i++) {
      hash = 31 * hash + text.charAt(i);
    }
    // Numbers have neighbouring hashes; the upper bits of the product spread them.
    int place = (hash * SPREAD) >>> (Integer.numberOfLeadingZeros(places.length) + 1);
    while (places[place] != 0 && !words[places[place] - 1].contentEquals(text)) {
      place = (place + 1) & (places.length - 1);
    }
    return place;
  }

  WordCounts only(int[] positions) {
    WordCounts some = new WordCounts(limit);
    for (int position : positions) {
      some.count(words[position]);
      some.counts[some.size - 1] = counts[position];
    }
    return some;
  }

  long total() {
    return Arrays.stream(counts).sum();
  }

  int size() {
    return size;
  }

  String word(int index) {
    return words[index];
  }

  long count(int index) {
    return counts[index];
  }

  int limit() {
    return limit;
  }
}
