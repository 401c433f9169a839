package io.trainyard.desktop.shell;

import io.trainyard.client.http.Multipart;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.shared.model.Thumbnails;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.image.ImageView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * The data that waits for a cluster, as far as this computer can show it alone: its folders with
 * some pictures, or the first lines of a table.
 */
final class WaitingDataCard extends VBox {
  private static final Pattern PICTURE = Pattern.compile("(?i).*\\.(jpe?g|png|gif|bmp|heic|avif)");
  private static final int MAX_FOLDERS = 3;
  private static final int MAX_PICTURES = 5;
  private static final int MAX_LINES = 6;
  private static final int FIRST_BYTES = 8192;

  private final Translations texts;
  private final Thumbnails thumbnails;
  private final Label facts = LabelFactory.optional("muted");

  private record Found(Map<Path, List<Path>> folders, int files, long bytes, List<String> lines) {}

  /** There are no files for data that the cluster fetches itself. */
  WaitingDataCard(PageContext context, String name, List<Path> given) {
    texts = context.texts();
    thumbnails = new Thumbnails(context.tasks());
    getChildren().add(new VBox(2, LabelFactory.of(name, "big-title"), facts));
    getStyleClass().add("card");
    setId("waiting-data");
    if (!given.isEmpty()) {
      context.start(
          BackgroundTask.unlisted(name, progress -> read(given))
              .onSuccess(this::show)
              .onFailure(failure -> facts.setText(FailureMessage.of(texts, failure).happened())));
    }
  }

  private static Found read(List<Path> given) throws IOException {
    List<Path> files =
        given.stream()
            .map(Path::toAbsolutePath)
            .flatMap(path ->
                Files.isDirectory(path) ? Multipart.filesIn(path).stream() : Stream.of(path))
            .toList();
    return new Found(
        files.stream()
            .collect(
                Collectors.groupingBy(
                    file -> Objects.requireNonNull(file.getParent()),
                    LinkedHashMap::new,
                    Collectors.toList())),
        files.size(),
        files.stream().mapToLong(file -> file.toFile().length()).sum(),
        files.size() == 1 ? firstLines(files.get(0)) : List.of());
  }

  /** Returns nothing unless it is a text file. */
  private static List<String> firstLines(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      String start = new String(in.readNBytes(FIRST_BYTES), StandardCharsets.UTF_8);
      return start.indexOf('\0') < 0 ? start.lines().limit(MAX_LINES).toList() : List.of();
    }
  }

  private void show(Found found) {
    facts.setText(
        texts.get("welcome.files", found.files()) + " · " + texts.formats().bytes(found.bytes()));
    VBox parts = new VBox(6);
    found.lines().forEach(line -> parts.getChildren().add(LabelFactory.of(line, "mono")));
    if (found.files() > 1) {
      found.folders().entrySet().stream()
          .limit(MAX_FOLDERS)
          .forEach(folder -> parts.getChildren().add(row(folder.getKey(), folder.getValue())));
    }
    int more = found.folders().size() - MAX_FOLDERS;
    if (more > 0) {
      parts.getChildren().add(LabelFactory.caption(texts.get("welcome.moreFolders", more)));
    }
    if (!parts.getChildren().isEmpty()) {
      getChildren().add(parts);
    }
  }

  private Node row(Path folder, List<Path> files) {
    VBox name =
        new VBox(
            LabelFactory.strong(nameOf(folder)),
            LabelFactory.caption(texts.get("welcome.files", files.size())));
    name.getStyleClass().add("folder-name");
    HBox row = LabelFactory.line(6, name);
    files.stream()
        .filter(file -> PICTURE.matcher(nameOf(file)).matches())
        .limit(MAX_PICTURES)
        .forEach(file -> row.getChildren().add(picture(file)));
    if (row.getChildren().size() == 1) {
      row.getChildren().add(LabelFactory.muted(namesOf(files)));
    }
    return row;
  }

  private Node picture(Path file) {
    ImageView view = new ImageView();
    view.imageProperty().bind(thumbnails.of(file));
    view.setPreserveRatio(true);
    view.setFitWidth(1.6 * ItemDrawing.TILE_HEIGHT);
    view.setFitHeight(ItemDrawing.TILE_HEIGHT);
    view.setAccessibleText(nameOf(file));
    return view;
  }

  /** Returns the names of the first few files. */
  static String namesOf(List<Path> files) {
    return files.stream()
        .limit(MAX_LINES)
        .map(WaitingDataCard::nameOf)
        .collect(Collectors.joining(", ", "", files.size() > MAX_LINES ? ", …" : ""));
  }

  private static String nameOf(Path file) {
    return Objects.requireNonNullElse(file.getFileName(), file).toString();
  }
}
