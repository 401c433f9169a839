package io.trainyard.data.table.column;

import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.table.cell.TextCells;
import io.trainyard.data.table.cell.TextLikeness;

/** Measures how much the cells of a column are like running text. Not thread-safe. */
final class TextProfile {
  /** Beyond this many different cells, only some are examined, which keeps large tables fast. */
  private static final int ALL_EXAMINED = 2000;

  private static final int STEP = 17;

  private final TextLengths lengths = new TextLengths();
  private String example = "";
  private long added;
  private long examined;
  private long phrases;
  private long sentences;

  void add(CharSequence text, long count) {
    lengths.add(text, count);
    if (added == 0) {
      example = TextCells.shown(text.toString());
    }
    if (added++ < ALL_EXAMINED || added % STEP == 0) {
      TextLikeness wording = TextLikeness.of(text);
      examined++;
      phrases += wording == TextLikeness.NAME ? 0 : 1;
      sentences += wording == TextLikeness.SENTENCE ? 1 : 0;
    }
  }

  /** Many reviews and messages are a word or two, so a third is enough. */
  boolean hasSentences() {
    return sentences > 0 && Shares.isThirdOrMore(sentences, examined);
  }

  boolean hasPhrases() {
    return phrases > 0 && Shares.isHalfOrMore(phrases, examined);
  }

  String example() {
    return example;
  }

  int width() {
    return lengths.width();
  }
}
