package io.trainyard.desktop.page.models;

import io.trainyard.client.FileToClassify;
import io.trainyard.client.TextFiles;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/** Finds out what dropped files are, and shows the answers for all their items. */
final class FileAnswers {
  private final PageContext context;
  private final Translations texts;
  private final ClassifiedPicturesViewModel pictures;
  private final ClassifiedPicturesCard picturesCard;
  private final AnsweredTableCard tableCard;
  private final StackPane node = new StackPane();
  private @Nullable RunningTask recognising;

  /**
   * Creates the cards.
   *
   * @param openPicture receives the picture that the user clicks
   * @param close called when the user closes the answers
   */
  FileAnswers(PageContext context, ModelApi api, Consumer<Path> openPicture, Runnable close) {
    this.context = context;
    this.texts = context.texts();
    this.pictures = new ClassifiedPicturesViewModel(api, context.tasks(), texts);
    this.picturesCard = new ClassifiedPicturesCard(pictures, context, openPicture, close);
    this.tableCard = new AnsweredTableCard(context, api, close);
    node.setId("file-answers");
    node.setMinWidth(0);
    HBox.setHgrow(node, Priority.ALWAYS);
  }

  /** Empty if no files are answered. */
  Optional<Node> shown() {
    return node.getChildren().isEmpty() ? Optional.empty() : Optional.of(node);
  }

  void start(ModelRow model, ModelDetails details, List<Path> given) {
    stop();
    tableCard.reset(model, given);
    node.getChildren().setAll(tableCard.node());
    recognising =
        context
            .tasks()
            .start(
                BackgroundTask.unlisted(model.name(), progress -> recognise(details, given))
                    .onSuccess((List<FileToClassify> files) -> answer(model, details, files))
                    .onFailure(
                        failure ->
                            tableCard.showProblem(FailureMessage.of(texts, failure).happened())));
  }

  private static List<FileToClassify> recognise(ModelDetails details, List<Path> given) {
    return switch (details.kind()) {
      case DRAWING, PICTURE -> FileToClassify.of(given);
      case TEXT -> new TextFiles(details.table().orElseThrow()).of(given);
      // Pictures in a folder do not matter: they are no table.
      case ROW ->
          given.stream()
                  .anyMatch(
                      path -> Files.isDirectory(path) && !FileToClassify.isFolderOfParts(path))
              ? List.of()
              : FileToClassify.of(given);
      case RECORDING ->
          given.stream().map(path -> new FileToClassify(path, FileToClassify.Kind.TABLE)).toList();
    };
  }

  private void answer(ModelRow model, ModelDetails details, List<FileToClassify> files) {
    InputKind kind = details.kind();
    List<Path> tables = paths(files, FileToClassify.Kind.TABLE);
    List<Path> items = paths(files, FileToClassify.Kind.PICTURE);
    if (!kind.isPicture() && files.size() == 1 && tables.size() == 1) {
      tableCard.start(model, details, tables.get(0));
    } else if (!items.isEmpty()
        && (kind.isPicture() || (kind == InputKind.TEXT && TextFiles.areAmong(items)))) {
      pictures.start(model, items);
      picturesCard.show(model, kind.isPicture());
      node.getChildren().setAll(picturesCard.node());
    } else {
      tableCard.showProblem(
          texts.get("models.unfit") + " " + texts.get("models.takes." + kind.key()));
    }
  }

  private static List<Path> paths(List<FileToClassify> files, FileToClassify.Kind kind) {
    return files.stream().filter(file -> file.kind() == kind).map(FileToClassify::path).toList();
  }

  void stop() {
    if (recognising != null) {
      recognising.cancel();
      recognising = null;
    }
    pictures.cancel();
    tableCard.stop();
    node.getChildren().clear();
  }
}
