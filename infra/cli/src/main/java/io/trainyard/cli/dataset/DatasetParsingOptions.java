package io.trainyard.cli.dataset;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how the master reads an upload. */
final class DatasetParsingOptions {
  private static final Map<String, String> DELIMITERS = Map.of("tab", "\t", "blank", " ");

  @Option(names = "--label", paramLabel = "COLUMN", descriptionKey = "reading.label")
  private @Nullable String label;

  @Option(
      names = "--predict",
      paramLabel = "${bundle:reading.predict.kinds}",
      descriptionKey = "reading.predict")
  private @Nullable String predict;

  @Option(names = "--tag-separator", paramLabel = "TEXT", descriptionKey = "reading.tag-separator")
  private @Nullable String tagSeparator;

  @Option(names = "--merge-classes", descriptionKey = "reading.merge-classes")
  private boolean mergeClasses;

  @Option(names = "--header", negatable = true, descriptionKey = "reading.header")
  private @Nullable Boolean header;

  @Option(names = "--delimiter", paramLabel = "CHAR", descriptionKey = "reading.delimiter")
  private @Nullable String delimiter;

  @Option(names = "--encoding", paramLabel = "NAME", descriptionKey = "reading.encoding")
  private @Nullable String encoding;

  @Option(names = "--column", paramLabel = "NAME=USE", descriptionKey = "reading.column")
  private List<String> columns = new ArrayList<>();

  @Option(names = "--gaps", paramLabel = "NAME=zero|unknown", descriptionKey = "reading.gaps")
  private List<String> gaps = new ArrayList<>();

  @Option(names = "--decimal", paramLabel = "comma|point", descriptionKey = "reading.decimal")
  private @Nullable String decimal;

  @Option(names = "--dates", paramLabel = "day-first|month-first", descriptionKey = "reading.dates")
  private @Nullable String dates;

  @Option(names = "--as", paramLabel = "pictures|series|table", descriptionKey = "reading.as")
  private @Nullable String as;

  @Option(names = "--horizon", paramLabel = "STEPS", descriptionKey = "reading.horizon")
  private @Nullable String horizon;

  @Option(
      names = "--every",
      paramLabel = "hour|day|week|month|quarter",
      descriptionKey = "reading.every")
  private @Nullable String every;

  @Option(
      names = "--combine",
      paramLabel = "sum|mean|count|last",
      descriptionKey = "reading.combine")
  private @Nullable String combine;

  @Option(names = "--missing", paramLabel = "zero|unknown", descriptionKey = "reading.missing")
  private @Nullable String missing;

  @Option(names = "--holidays", paramLabel = "COUNTRY,DATES", descriptionKey = "reading.holidays")
  private @Nullable String holidays;

  @Option(names = "--keep-partial", negatable = true, descriptionKey = "reading.keep-partial")
  private @Nullable Boolean keepPartial;

  @Option(names = "--keep-far-times", descriptionKey = "reading.keep-far-times")
  private @Nullable Boolean keepFarTimes;

  @Option(names = "--id-column", paramLabel = "COLUMN", descriptionKey = "reading.id-column")
  private @Nullable String idColumn;

  @Option(names = "--time-column", paramLabel = "COLUMN", descriptionKey = "reading.time-column")
  private @Nullable String timeColumn;

  @Option(names = "--window", paramLabel = "ROWS", descriptionKey = "reading.window")
  private @Nullable String window;

  @Option(names = "--stride", paramLabel = "ROWS", descriptionKey = "reading.stride")
  private @Nullable String stride;

  @Option(names = "--join-files", negatable = true, descriptionKey = "reading.join-files")
  private @Nullable Boolean joinFiles;

  @Option(names = "--resize", paramLabel = "ROWSxCOLUMNS", descriptionKey = "reading.resize")
  private @Nullable String resize;

  @Option(names = "--grey", description = "Pictures: convert them to grayscale.")
  private boolean grey;

  @Option(names = "--test-share", paramLabel = "SHARE", descriptionKey = "reading.test-share")
  private @Nullable String testShare;

  @Option(names = "--group", paramLabel = "COLUMN|none", descriptionKey = "reading.group")
  private @Nullable String group;

  @Option(names = "--split", paramLabel = "random|time", descriptionKey = "reading.split")
  private @Nullable String split;

  @Option(names = "--seed", paramLabel = "NUMBER", descriptionKey = "reading.seed")
  private @Nullable String seed;

  /** Throws a UsageException that names the invalid option. */
  UploadOptions options() {
    Map<String, String> fields = new HashMap<>();
    Map<String, ColumnUse> uses = uses();
    List<String> texts = texts();
    put(fields, "textColumns", texts.isEmpty() ? null : Json.text(texts));
    put(fields, "label", label(uses));
    uses.values().removeIf(use -> use == ColumnUse.CLASS);
    put(fields, "columnUses", uses.isEmpty() ? null : Json.text(uses));
    put(
        fields,
        "gaps",
        gaps.isEmpty() ? null : Json.text(byColumn("--gaps", gaps, "zero or NAME=unknown")));
    put(fields, "decimalComma", choice("--decimal", decimal, "comma", "point"));
    put(fields, "dayFirst", choice("--dates", dates, "day-first", "month-first"));
    put(fields, "header", header);
    put(
        fields,
        "delimiter",
        delimiter == null ? null : DELIMITERS.getOrDefault(delimiter, delimiter));
    put(fields, "encoding", encoding);
    put(fields, "predict", predict);
    put(fields, "mergeClasses", mergeClasses ? "true" : null);
    put(fields, "resize", resize);
    put(fields, "grey", grey ? "true" : null);
    put(fields, "testShare", testShare);
    put(fields, "group", group);
    put(fields, "split", split);
    put(fields, "tagSeparator", tagSeparator);
    put(fields, "seed", seed);
    put(fields, "as", as);
    put(fields, "horizon", horizon);
    put(fields, "every", every);
    put(fields, "combine", combine);
    put(fields, "missing", missing);
    put(fields, "holidays", holidays);
    put(fields, "keepPartial", keepPartial);
    put(fields, "keepFarTimes", keepFarTimes);
    put(fields, "idColumn", idColumn);
    put(fields, "timeColumn", timeColumn);
    put(fields, "window", window);
    put(fields, "stride", stride);
    put(fields, "joinFiles", joinFiles);
    try {
      return UploadOptions.of(fields);
    } catch (TrainyardException e) {
      // The refusal begins with the field, which the user knows as an option.
      String field = String.valueOf(e.problem().field());
      String option = field.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
      throw new UsageException(
          "--" + e.problem().detail().replaceFirst("^" + Pattern.quote(field), option), e);
    }
  }

  private Map<String, ColumnUse> uses() {
    Map<String, ColumnUse> uses = new TreeMap<>();
    byColumn("--column", columns.stream().filter(column -> !isText(column)).toList(), "USE")
        .forEach((name, use) -> uses.put(name, ColumnUseText.parse(use)));
    return uses;
  }

  private static Map<String, String> byColumn(String option, List<String> given, String form) {
    Map<String, String> values = new TreeMap<>();
    for (String column : given) {
      // A name may contain "=", but a value does not.
      int end = column.lastIndexOf('=');
      if (end < 1) {
        throw new UsageException(option + " must be NAME=" + form + ", not \"" + column + "\".");
      }
      values.put(column.substring(0, end), column.substring(end + 1));
    }
    return values;
  }

  private List<String> texts() {
    return columns.stream()
        .filter(DatasetParsingOptions::isText)
        .map(column -> column.substring(0, column.lastIndexOf('=')))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isText(String column) {
    return column.lastIndexOf('=') > 0
        && column.toLowerCase(Locale.ROOT).endsWith("=" + ColumnUseText.TEXT);
  }

  /** The column with the classes, which {@code --column} can name, too. */
  private @Nullable String label(Map<String, ColumnUse> uses) {
    List<String> named =
        uses.keySet().stream().filter(name -> uses.get(name) == ColumnUse.CLASS).toList();
    if (named.size() > 1 || (label != null && !named.isEmpty() && !named.contains(label))) {
      throw new UsageException("Only one column can contain the classes.");
    }
    return named.isEmpty() ? label : named.get(0);
  }

  /** Returns {@code "true"} for the first word and {@code "false"} for the second one. */
  private static @Nullable String choice(
      String option, @Nullable String given, String first, String second) {
    if (given == null || given.equals(first) || given.equals(second)) {
      return given == null ? null : String.valueOf(given.equals(first));
    }
    throw new UsageException(
        "%s must be %s or %s, not \"%s\".".formatted(option, first, second, given));
  }

  private static void put(Map<String, String> fields, String name, @Nullable Object value) {
    if (value != null) {
      fields.put(name, value.toString());
    }
  }
}
