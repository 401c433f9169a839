package io.trainyard.contract.internal.label;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.model.Remarks;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The beginning of a CSV file with answers, as the master writes it: the user's columns, the
 * answer, then the columns of {@link Remarks}.
 *
 * @param total how many rows the file has
 * @param unfamiliar how many of them are unlike the training data
 * @param unanswered how many have no answer
 * @param notes about the whole file
 */
public record AnsweredTable(
    Path file,
    List<String> columns,
    List<List<String>> first,
    long total,
    long unfamiliar,
    long unanswered,
    List<String> notes) {
  private static final int REMARK_COLUMNS = 2;

  /** Reads the file, and keeps only so many rows in memory. Blocks. */
  public static AnsweredTable read(Path csv, List<String> notes, int shown) throws IOException {
    try (BufferedReader reader = Files.newBufferedReader(csv)) {
      Iterator<List<String>> rows = Csv.rows(reader, ',');
      if (!rows.hasNext()) {
        throw new EOFException(csv.toString());
      }
      List<String> columns = ClassColumns.before(plain(rows.next()));
      int mark = columns.size() - REMARK_COLUMNS;
      List<List<String>> first = new ArrayList<>();
      long total = 0;
      long unfamiliar = 0;
      long unanswered = 0;
      while (rows.hasNext()) {
        List<String> row = rows.next();
        unfamiliar += row.get(mark).equals(Remarks.cell(true)) ? 1 : 0;
        unanswered += row.get(mark - 1).isEmpty() ? 1 : 0;
        if (total++ < shown) {
          first.add(plain(row.subList(0, columns.size())));
        }
      }
      return new AnsweredTable(csv, columns, first, total, unfamiliar, unanswered, notes);
    }
  }

  /**
   * The index of the column that marks an unfamiliar row, after the answer and before the notes.
   */
  public int mark() {
    return columns.size() - REMARK_COLUMNS;
  }

  public boolean isUnfamiliar(List<String> row) {
    return row.get(mark()).equals(Remarks.cell(true));
  }

  /** The last cells of the answer in a row. */
  public List<String> answer(List<String> row, int cells) {
    return row.subList(mark() - cells, mark());
  }

  /** The cells without the apostrophes that only spreadsheets need. */
  private static List<String> plain(List<String> cells) {
    return cells.stream().map(Csv::withoutApostrophe).toList();
  }
}
