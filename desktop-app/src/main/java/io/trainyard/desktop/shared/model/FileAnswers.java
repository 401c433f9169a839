package io.trainyard.desktop.shared.model;

import io.trainyard.client.FileToClassify;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.GivenFiles;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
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
  private final ClassifiedFilesViewModel pictures;
  private final ClassifiedFilesCard picturesCard;
  private final AnsweredTableCard tableCard;
  private final StackPane node = new StackPane();
  private @Nullable RunningTask recognising;

  FileAnswers(PageContext context, ModelApi api, Consumer<Path> openPicture, Runnable close) {
    this.context = context;
    this.texts = context.texts();
    this.pictures = new ClassifiedFilesViewModel(api, context.tasks(), texts);
    this.picturesCard = new ClassifiedFilesCard(pictures, context, openPicture, close);
    this.tableCard = new AnsweredTableCard(context, api, close);
    node.setId("file-answers");
    node.setMinWidth(0);
    HBox.setHgrow(node, Priority.ALWAYS);
  }

  /** Returns nothing while no files are answered. */
  Optional<Node> shown() {
    return node.getChildren().isEmpty() ? Optional.empty() : Optional.of(node);
  }

  void start(ModelRow model, ModelDetails details, List<Path> given) {
    stop();
    tableCard.reset(model, given);
    node.getChildren().setAll(tableCard);
    recognising =
        context.start(
            BackgroundTask.unlisted(
                    model.name(),
                    progress ->
                        new Given(
                            details.items().recognise(given),
                            details.items().folderWithTable(given)))
                .onSuccess(found -> answer(model, details, found))
                .onFailure(this::showFailure));
  }

  /** A table in the folder may list the files. */
  private record Given(GivenFiles files, Optional<Path> folder) {}

  private void answer(ModelRow model, ModelDetails details, Given given) {
    GivenFiles files = given.files();
    switch (files) {
      case GivenFiles.Whole whole ->
          tableCard.start(model, details, whole.path(), this::showFailure);
      case GivenFiles.Items _ when given.folder().isPresent() ->
          tableCard.start(
              model,
              details,
              given.folder().get(),
              failure -> {
                if (FileToClassify.listsNone(failure)) {
                  answer(model, details, new Given(files, Optional.empty()));
                } else {
                  showFailure(failure);
                }
              });
      case GivenFiles.Items items -> {
        pictures.start(model, items.files());
        picturesCard.show(model, items.thumbnails(), details.label());
        node.getChildren().setAll(picturesCard);
      }
      default ->
          tableCard.showProblem(
              texts.get("models.unfit") + " " + texts.get(details.items().hintKey()));
    }
  }

  private void showFailure(Exception failure) {
    tableCard.showProblem(FailureMessage.of(texts, failure).happened());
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
