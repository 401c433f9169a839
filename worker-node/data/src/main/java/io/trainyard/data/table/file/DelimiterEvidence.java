package io.trainyard.data.table.file;

import io.trainyard.data.table.cell.CellKind;
import io.trainyard.data.table.file.LayoutDetection.HeaderRule;
import io.trainyard.data.table.file.TrialSplit.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Evidence for a delimiter that outweighs the look of the cells, which misleads where they have
 * sentences or tags: the names of columns, a header that fits, and rows that all fit.
 *
 * @param names of columns that the table is expected to have
 */
record DelimiterEvidence(List<String> names, HeaderRule header) {
  private static final double HALF = 0.5;
  private static final double MAJORITY = 0.8;
  private static final double NEARLY_ALL = 0.95;
  private static final Pattern LINE_END = Pattern.compile("\\r\\n?|\\n");

  DelimiterEvidence {
    // A column can be given by its number, which any row may contain.
    names = names.stream().filter(name -> CellKind.of(name) == CellKind.WORDS).toList();
  }

  /**
   * Returns the guess, unless the evidence is for another candidate.
   *
   * @param guess the candidate whose cells look best
   */
  CsvDialect choose(TableText text, CsvDialect guess, List<CsvDialect> candidates)
      throws IOException {
    TrialSplit guessed = TrialSplit.of(text, guess);
    List<TrialSplit> others = new ArrayList<>();
    for (CsvDialect candidate : candidates) {
      if (!candidate.equals(guess) && text.head().indexOf(candidate.delimiter()) >= 0) {
        others.add(TrialSplit.of(text, candidate));
      }
    }
    String head = text.head();
    long named = guessed.count(names);
    return others.stream()
        .filter(other -> other.fitting().size() >= HALF * guessed.fitting().size())
        .filter(other -> other.shareWithin(other) >= HALF)
        .filter(other ->
            other.count(names) > named
                || (other.count(names) == named && fitsBetter(other, guessed, head)))
        .max(
            Comparator.comparingLong((TrialSplit other) -> other.count(names))
                .thenComparingDouble(other -> other.shareWithin(other)))
        .orElse(guessed)
        .dialect();
  }

  /** Lines around the guessed table do not count against it: they may be titles or footers. */
  private boolean fitsBetter(TrialSplit other, TrialSplit guessed, String head) {
    if (other.dialect().blanks() || guessed.hasClearHeader()) {
      return false;
    }
    double own = other.shareWithin(guessed);
    double rival = guessed.shareWithin(guessed);
    Optional<Line> first = headerAbove(guessed.start(), other);
    if (first.isEmpty()) {
      return own >= NEARLY_ALL && rival < MAJORITY;
    }
    boolean mayHaveTitle =
        (!guessed.dialect().blanks() || guessed.hasNumbers())
            && readsLikeTitle(first.get(), other.dialect(), head);
    return mayHaveTitle ? own > rival : own >= Math.min(rival, NEARLY_ALL);
  }

  private Optional<Line> headerAbove(long number, TrialSplit split) {
    return split.fitting().stream()
        .filter(line -> line.number() < number && line.hasNames())
        .filter(line -> header.isHeader(line.cells(), true))
        .reduce((upper, lower) -> lower);
  }

  /** Recognises a title such as "Export, March": programs put no blank after a delimiter. */
  private static boolean readsLikeTitle(Line line, CsvDialect dialect, String head) {
    return LINE_END
        .splitAsStream(head)
        .skip(line.number() - 1)
        .limit(1)
        .anyMatch(written -> written.contains(dialect.delimiter() + " "));
  }
}
