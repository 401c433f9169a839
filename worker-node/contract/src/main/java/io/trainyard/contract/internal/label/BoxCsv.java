package io.trainyard.contract.internal.label;

import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.detection.PredictedObjects;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the objects in pictures as CSV: a line for each box, and at least one for each file. */
public final class BoxCsv {
  public static final String HEADER = line("file", PredictedObjects.COLUMNS);

  private BoxCsv() {}

  /** Takes null for a file without an answer. */
  public static String lines(Path file, @Nullable PredictedObjects objects) {
    List<List<String>> rows =
        objects == null
            ? List.of(Collections.nCopies(PredictedObjects.COLUMNS.size(), ""))
            : objects.rows();
    return rows.stream().map(cells -> line(file.toString(), cells)).collect(Collectors.joining());
  }

  private static String line(String first, List<String> others) {
    return Csv.lineWithoutFormulas(Stream.concat(Stream.of(first), others.stream()).toList());
  }
}
