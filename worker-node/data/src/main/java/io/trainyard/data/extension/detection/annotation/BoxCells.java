package io.trainyard.data.extension.detection.annotation;

import io.trainyard.data.table.predict.TableRows;
import java.io.IOException;
import java.text.Normalizer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;

/** Reads the numbers in the columns of boxes, as programs and spreadsheets write them. */
final class BoxCells {
  private static final int MAX_LENGTH = 100;
  private static final Pattern DECORATION =
      Pattern.compile("(?<=\\d)[\\h'’](?=\\d{3})|\\h*px$|^\\h+|\\h+$");

  /** No picture has 20,000 pixels in a row. */
  private static final Pattern THOUSANDS =
      Pattern.compile("^-?(1\\d|[1-9])[.,](?=\\d{3}([.,]\\d+)?$)");

  /** The marks that no cell uses for decimals. */
  private String grouping = ".,";

  /** Reads the table once. */
  BoxCells(TableRows rows, int... columns) throws IOException {
    rows.forEach(
        row -> IntStream.of(columns).filter(at -> at >= 0).forEach(at -> survey(row.get(at))));
  }

  private void survey(String cell) {
    String decimals = THOUSANDS.matcher(plain(cell)).replaceFirst("");
    grouping = StringUtils.replaceChars(grouping, decimals, "");
  }

  private static String plain(String cell) {
    return DECORATION
        .matcher(Normalizer.normalize(StringUtils.left(cell, MAX_LENGTH), Normalizer.Form.NFKC))
        .replaceAll("")
        .replace('−', '-');
  }

  /** Returns NaN for a cell that is no number, and a fraction for a percentage. */
  double number(String cell) {
    String text = StringUtils.replaceChars(plain(cell), grouping, "");
    return text.endsWith("%")
        ? DrawnBox.number(plain(StringUtils.chop(text))) / 100
        : DrawnBox.number(text);
  }
}
