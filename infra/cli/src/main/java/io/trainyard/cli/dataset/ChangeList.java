package io.trainyard.cli.dataset;

import io.trainyard.cli.command.FilePatterns;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.dataset.EditedTable.Row;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.AddedFile;
import io.trainyard.client.Additions;
import io.trainyard.client.FileToClassify;
import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.internal.label.LabelType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the changes to a dataset from the user's tables and folders. For one thread. */
final class ChangeList {

  private final DatasetView base;
  private final Map<String, String> renamed;
  private final List<String> classes;
  private final List<Correction> corrections = new ArrayList<>();
  private final List<Addition> additions = new ArrayList<>();
  private final Map<Path, Integer> parts = new LinkedHashMap<>();

  /** The files that a table of labels names, also without a label. */
  private final Set<Path> listed = new HashSet<>();

  ChangeList(DatasetView base, Map<String, String> renamed) {
    this.base = base;
    this.renamed = renamed;
    this.classes = base.labels().stream().map(old -> renamed.getOrDefault(old, old)).toList();
  }

  /** A row with neither a label nor an action changes nothing. */
  void correct(EditedTable table) {
    for (Row row : table.rows()) {
      if (row.optional("action") == null && row.optional("label") == null) {
        continue;
      }
      String action = action(row);
      String file = row.optional("file");
      String split = row.optional("split");
      Long index = row.whole("index");
      Long line = row.whole("line");
      if (file == null && line == null && (split == null || index == null)) {
        throw row.refusal("names no item: it needs a file, a line, or a split and an index");
      }
      boolean placed = file == null && line == null;
      corrections.add(
          new Correction(
              placed ? row.text("split").toLowerCase(Locale.ROOT) : null,
              placed ? index : null,
              file == null ? null : file.replace('\\', '/'),
              line,
              action,
              action.equals(Correction.LABEL) ? label(row) : null));
    }
  }

  private static String action(Row row) {
    return switch (row.text("action").toLowerCase(Locale.ROOT).replaceAll("[-_\\h]", "")) {
      case "", "label" -> Correction.LABEL;
      case "confirm" -> Correction.CONFIRM;
      case "leaveout" -> Correction.LEAVE_OUT;
      default ->
          throw row.refusal(
              "has the action \"%s\", not label, confirm or leave-out"
                  .formatted(row.text("action")));
    };
  }

  /** Spreadsheets write "true" as TRUE, and with semicolons a decimal comma. */
  private String label(Row row) {
    String label = row.text("label");
    if (!LabelType.of(base).kind().hasClasses()) {
      return row.delimiter() == ';' && label.matches("-?\\d+,\\d+")
          ? label.replace(',', '.')
          : label;
    }
    return classes.contains(label)
        ? label
        : classes.stream().filter(label::equalsIgnoreCase).findFirst().orElse(label);
  }

  /** An empty label skips the row, unless it means "no tags". */
  void addLabelled(EditedTable table, List<Path> folders) {
    for (Row row : table.rows()) {
      Path file = locate(row, folders);
      listed.add(file);
      if (row.optional("label") != null || LabelType.of(base).kind().isList()) {
        add(file, row.optional("item"), label(row));
      }
    }
  }

  private static Path locate(Row row, List<Path> folders) {
    String name = row.text("file").replace('\\', '/');
    if (name.isEmpty() || FilePatterns.isInvalidPath(name)) {
      throw row.refusal("names no file");
    }
    return Stream.of(List.of(absolute(row.table()).resolve("..")), folders, List.of(Path.of("")))
        .flatMap(List::stream)
        .map(folder -> absolute(folder.resolve(name)))
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(() -> row.refusal("names \"" + name + "\", which does not exist"));
  }

  /** Adds those files that no table of labels has named. Folders with boxes are sent whole. */
  void addFiles(List<Path> given) {
    if (LabelType.of(base).kind().hasBoxes()) {
      given.forEach(export -> add(absolute(export), null, null));
      return;
    }
    for (AddedFile found : Additions.of(given, classes)) {
      Path file = absolute(found.path());
      if (Stream.iterate(file, Objects::nonNull, Path::getParent).noneMatch(listed::contains)) {
        if (found.label() == null && isOneItem(file)) {
          throw new UsageException(
              "\"%s\" has no label. Give a folder with a folder for each class, or a table with --labels."
                  .formatted(found.path()));
        }
        add(file, null, found.label());
      }
    }
  }

  private static boolean isOneItem(Path file) {
    return FileToClassify.of(List.of(file)).get(0).kind() == FileToClassify.Kind.PICTURE;
  }

  private void add(Path file, @Nullable String item, @Nullable String label) {
    parts.putIfAbsent(file, parts.size());
    if (parts.size() > VersionRequest.MAX_FILES) {
      throw new UsageException(
          "One change can add at most %s. Add them in several steps."
              .formatted(QuantityFormat.count(VersionRequest.MAX_FILES, "file")));
    }
    additions.add(new Addition(parts.get(file), item, null, null, label));
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  List<Path> files() {
    return List.copyOf(parts.keySet());
  }

  VersionRequest request(@Nullable String onto, @Nullable String note) {
    if (corrections.isEmpty() && additions.isEmpty() && renamed.isEmpty()) {
      throw new UsageException(
          "There is nothing to change. Give --corrections or --labels with a filled table, --add or --rename.");
    }
    return new VersionRequest(corrections, renamed, additions, onto, note);
  }
}
