package io.trainyard.data.table.file;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.item.Split;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The path of a file in a folder of Parquet parts, such as year=2024/part-0.parquet. */
public record PartPath(ArchivePath path) {
  private static final Pattern PARQUET = Pattern.compile("(?is).*\\.(parquet|parq|pq)");

  /** How Spark, Dask, DuckDB and pyarrow call parts. */
  private static final Pattern WRITERS_NAME =
      Pattern.compile("part[-.]\\d|(data_|\\p{XDigit}{32}-)\\d+\\.");

  private static final Pattern SPLIT =
      Pattern.compile("(?<![a-z])(train|test|val|dev)(ing|id|idation)?(?![a-z])");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
  private static final String NO_VALUE = "__HIVE_DEFAULT_PARTITION__";

  /** Returns whether a program wrote these tables, apart from a README.txt, as the parts of one. */
  public static boolean areOneTable(Stream<ArchivePath> tables) {
    List<PartPath> paths =
        tables
            .map(PartPath::new)
            .filter(part -> !part.isIgnored() && !part.path.file().endsWith(".txt"))
            .toList();
    return paths.stream().allMatch(part -> part.isPart() && part.hasNameOfPart())
        && paths.stream().map(PartPath::table).distinct().count() == 1;
  }

  /** Returns whether it is a file such as _SUCCESS or _temporary/0.parquet. */
  boolean isIgnored() {
    return path.file().startsWith("_")
        || path.folders().stream()
            .anyMatch(folder -> folder.startsWith("_") && !isPartition(folder));
  }

  boolean isPart() {
    return !isIgnored() && isParquet(path.file());
  }

  static boolean isParquet(String file) {
    return PARQUET.matcher(file).matches();
  }

  private boolean hasNameOfPart() {
    List<String> folders = path.folders();
    return WRITERS_NAME.matcher(path.file()).lookingAt()
        || (!folders.isEmpty() && isPartition(folders.getLast()));
  }

  private static boolean isPartition(String folder) {
    return folder.indexOf('=') > 0;
  }

  /** Is equal for the parts of one table: their other folders, and a word such as train. */
  List<Object> table() {
    Matcher split = SPLIT.matcher(path.file().toLowerCase(Locale.ROOT));
    List<String> others = path.folders().stream().filter(folder -> !isPartition(folder)).toList();
    return List.of(others, split.find() ? split.group(1) : "");
  }

  /** Returns a path that is equal for the parts of all splits of one table. */
  List<String> withoutSplit() {
    return path.folders().stream()
        .filter(folder -> !isPartition(folder) && SplitName.of(folder).isEmpty())
        .toList();
  }

  /** Returns the split of the last name in the path that has one, as in test/0.parquet. */
  Split split() {
    return Stream.concat(
            path.folders().stream().filter(folder -> !isPartition(folder)), Stream.of(path.file()))
        .flatMap(name -> SplitName.of(name).stream())
        .reduce(Split.TRAINING, (outer, inner) -> inner);
  }

  Map<String, String> partition() {
    Map<String, String> cells = new LinkedHashMap<>();
    for (String folder : path.folders().stream().filter(PartPath::isPartition).toList()) {
      String[] pair = folder.split("=", 2);
      cells.put(unescaped(pair[0]), pair[1].equals(NO_VALUE) ? "" : unescaped(pair[1]));
    }
    return cells;
  }

  /** A plus, and a percent sign without a code, stand for themselves. */
  private static String unescaped(String text) {
    String escaped = text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
    return Normalizer.normalize(
        URLDecoder.decode(escaped, StandardCharsets.UTF_8), Normalizer.Form.NFC);
  }

  /** Sorts month=2 before month=10, which keeps the rows of a log in order. */
  String sortKey() {
    return NUMBER
        .matcher(path.whole())
        .replaceAll(n -> "0".repeat(9 - n.group().length()) + n.group());
  }
}
