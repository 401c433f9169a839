package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.column.TableColumn;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the whole words in the name of a column say about it. The first that fits decides. */
enum LabelNameMeaning {
  ID("^id$|(?<= )(id|no|nr)$|\\S+(nummer|nr)"),
  AVERAGE("avg|average|mean|median|rates?|ratios?|percent\\S*|pct|%|durchschnitt\\S*|prozent"),
  RUNNING("cumulative|cumulated|running (total|sum)|ytd|kumuliert\\S*"),
  MOVEMENT(
      "sold|(stock|inventory|balance) (changes?|movements?|transfers?|purchases?|sales|received)"),
  STOCK("(stock|inventory)(?! (price|index))|on hand|\\S*bestand"),
  BALANCE("balance(?! (price|index))|\\S*(kontostand|saldo)"),
  TOTAL("(sub|line)?total\\S*|sum|amount|gesamt\\S*|\\S*summe|\\S*betrag"),
  LEVEL(
      "(\\S*temp[cf]?|temperatur\\S*|humid\\S*|level|score|rating|index|close"
          + "|\\S*(temperatur|price|preis|kurs|speed|humidity|feuchte|pressure)s?"
          + "|(?!corpo|mode|sepa|accu)\\S{2,}rate)(?!.* (sales|revenue|units|quantity|orders)$)"),
  AMOUNT("sales|revenue|profit|units|quantity|qty|count|orders|\\S*(umsatz|absatz|menge|anzahl)"),
  DOCUMENT("receipt|invoice|order|ticket|transaction|bon|beleg|rechnung"),
  OTHER("");

  private static final Pattern BETWEEN_WORDS =
      Pattern.compile("[^\\p{L}%]+|(?<=\\p{Ll})(?=\\p{Lu})|(?=%)");

  private final Pattern words;

  LabelNameMeaning(String words) {
    this.words = Pattern.compile("(?iu)(?<!\\S)(" + words + ")(?!\\S)");
  }

  static LabelNameMeaning of(String name) {
    String words = BETWEEN_WORDS.matcher(name).replaceAll(" ").strip();
    return Stream.of(values())
        .filter(meaning -> meaning.words.matcher(words).find())
        .findFirst()
        .orElse(OTHER);
  }

  /** Returns empty if the name leaves it open. */
  Optional<Combine> combine() {
    return switch (this) {
      case MOVEMENT, TOTAL, AMOUNT -> Optional.of(Combine.SUM);
      case AVERAGE, LEVEL -> Optional.of(Combine.MEAN);
      case RUNNING, STOCK, BALANCE -> Optional.of(Combine.LAST);
      default -> Optional.empty();
    };
  }

  /** Returns whether a column numbers receipts or the like, so that its sum means nothing. */
  static boolean isCounter(TableHead head, TableColumn column) {
    double[] numbers =
        head.cells(column).mapToDouble(TableHead.parser(column)::parse).distinct().toArray();
    long byOne =
        IntStream.range(1, numbers.length)
            .filter(i -> Math.abs(numbers[i] - numbers[i - 1]) == 1)
            .count();
    return DoubleStream.of(numbers).noneMatch(number -> number % 1 > 0)
        && switch (of(column.name())) {
          case ID -> true;
          case DOCUMENT -> head.isOrdered(column, 0.9);
          case OTHER -> head.isOrdered(column, 0.95) && byOne > 0.8 * numbers.length;
          default -> false;
        };
  }
}
