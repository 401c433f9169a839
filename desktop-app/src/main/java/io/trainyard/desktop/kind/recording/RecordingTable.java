package io.trainyard.desktop.kind.recording;

import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.dataset.RecordingSample;
import io.trainyard.contract.dataset.SeriesPreparation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a recording for display from a plain table with a row for each step. The master reads many
 * more forms, but does not send back what it has read.
 */
final class RecordingTable {
  private static final long MAX_BYTES = 4_000_000;
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d+([.,]\\d*)?|[.,]\\d+)([eE][-+]?\\d{1,2})?");

  private RecordingTable() {}

  /** Returns nothing unless the table has all channels, by name or by position. Blocks. */
  static Optional<RecordingSample> read(Path file, SeriesPreparation preparation)
      throws IOException {
    if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
      return Optional.empty();
    }
    List<List<String>> rows = rows(TextEncoding.text(Files.readAllBytes(file), null));
    List<String> names = preparation.channelNames();
    List<String> first = rows.isEmpty() ? List.of() : rows.get(0);
    boolean unnamed =
        first.size() == names.size() && first.stream().allMatch(NUMBER.asMatchPredicate());
    double[][] channels =
        IntStream.range(0, names.size())
            .mapToObj(
                i -> unnamed ? column(rows, i, 0) : column(rows, first.indexOf(names.get(i)), 1))
            .toArray(double[][]::new);
    return Arrays.stream(channels).allMatch(values -> values.length > 1)
        ? Optional.of(RecordingSample.of(preparation, preparation.item(channels)))
        : Optional.empty();
  }

  private static List<List<String>> rows(String text) {
    List<String> lines = text.replace("\"", "").lines().toList();
    String first = lines.isEmpty() ? "" : lines.get(0);
    String separator = first.contains("\t") ? "\t" : first.contains(";") ? ";" : ",";
    return lines.stream()
        .map(line -> Stream.of(line.split(separator, -1)).map(String::strip).toList())
        .toList();
  }

  /** Returns the numbers of a column. It skips gaps, and rows with a wrong number of cells. */
  private static double[] column(List<List<String>> rows, int at, int firstRow) {
    return rows.stream()
        .skip(firstRow)
        .filter(row -> at >= 0 && row.size() == rows.get(0).size())
        .map(row -> row.get(at))
        .filter(NUMBER.asMatchPredicate())
        .mapToDouble(cell -> Double.parseDouble(cell.replace(',', '.')))
        .toArray();
  }
}
