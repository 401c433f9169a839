package io.trainyard.engine.explain;

import io.trainyard.contract.model.Explanation;
import io.trainyard.data.item.ItemContent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Leaves out each word of a row's texts, or a few neighbours at once if there are too many. The
 * other numbers of the item stay, also those that tell the lengths of the texts.
 */
public final class WordOcclusion implements Occlusion {
  /** Chinese and Japanese have no spaces, so each ideograph counts as a word. */
  private static final Pattern WORD = Pattern.compile("\\s*(?:\\p{IsHan}|[^\\s\\p{IsHan}]+)\\s*");

  private final ItemContent item;
  private final List<Word> words = new ArrayList<>();
  private final Map<String, Integer> parts = new HashMap<>();

  private record Word(int column, String text, int part) {}

  /** Each text may add one part to {@code maxParts}. */
  public WordOcclusion(ItemContent item, int maxParts) {
    this.item = item;
    List<List<String>> columns =
        item.texts().stream()
            .map(text -> WORD.matcher(text).results().map(MatchResult::group).toList())
            .toList();
    int perPart = 1 + Math.max(0, columns.stream().mapToInt(List::size).sum() - 1) / maxParts;
    for (int column = 0; column < columns.size(); column++) {
      for (int i = 0; i < columns.get(column).size(); i++) {
        String text = columns.get(column).get(i);
        String key = column + " " + (perPart == 1 ? bare(text) : String.valueOf(i / perPart));
        parts.putIfAbsent(key, parts.size());
        words.add(new Word(column, text, Objects.requireNonNull(parts.get(key))));
      }
    }
  }

  /** A repeated word is one part, because either of its places would stand in for the other. */
  private static String bare(String word) {
    return word.replaceAll("[\\s.,;:!?]", "").toLowerCase(Locale.ROOT);
  }

  @Override
  public int parts() {
    return parts.size();
  }

  @Override
  public ItemContent without(int part) {
    IntFunction<String> rest =
        column ->
            wordsOf(column)
                .filter(word -> word.part != part)
                .map(Word::text)
                .collect(Collectors.joining())
                .strip();
    return new ItemContent(
        item.numbers(), IntStream.range(0, item.texts().size()).mapToObj(rest).toList());
  }

  /** Gives each word of a column the effect of its part, of which only the first may be known. */
  public List<Explanation.Word> words(int column, double[] effects) {
    return wordsOf(column)
        .map(word ->
            new Explanation.Word(
                word.text, word.part < effects.length ? Evidence.rounded(effects[word.part]) : 0))
        .toList();
  }

  private Stream<Word> wordsOf(int column) {
    return words.stream().filter(word -> word.column == column);
  }
}
