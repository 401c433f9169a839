package io.trainyard.desktop.page.run;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.log.LineList;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.system.script.Pictures;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javafx.beans.binding.Bindings;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/**
 * Shows a picture, or the start of a text. It interprets nothing else: the file may be anyone's.
 */
final class FilePreview extends StackPane {
  static final int MAX_TEXT_BYTES = 200_000;
  private static final int MAX_PICTURE_BYTES = 20_000_000;
  private static final int MAX_COLUMNS = 2_000;
  private static final Pattern PICTURE = Pattern.compile("(?i).*\\.(png|jpe?g|gif)");

  private final PageContext context;
  private @Nullable RunningTask loading;

  FilePreview(PageContext context) {
    this.context = context;
    setId("file-preview");
    setMinSize(0, 0);
    setPrefSize(0, 0);
  }

  void show(String runId, ScriptFile file) {
    if (loading != null) {
      loading.cancel();
    }
    say("script.media.loading");
    BlockingWork<byte[]> start = _ -> fetch(runId, file, MAX_TEXT_BYTES);
    if (!PICTURE.matcher(file.name()).matches()) {
      load(start, bytes -> showText(bytes, file));
    } else if (file.bytes() > MAX_PICTURE_BYTES) {
      say("script.preview.large");
    } else {
      load(
          _ ->
              Pictures.fitted(fetch(runId, file, MAX_PICTURE_BYTES))
                  .map(bytes -> new Image(new ByteArrayInputStream(bytes)))
                  .filter(image -> !image.isError()),
          image ->
              image.ifPresentOrElse(
                  it -> showPicture(it, file), () -> say("script.media.damaged")));
    }
  }

  private byte[] fetch(String runId, ScriptFile file, int most) throws IOException {
    return ScriptDownloads.firstBytes(context, runId, file, most);
  }

  private <T> void load(BlockingWork<T> work, Consumer<T> then) {
    loading =
        context.start(
            BackgroundTask.unlisted("preview", work)
                .onSuccess(then)
                .onFailure(e -> showHint(FailureMessage.of(context.texts(), e).happened())));
  }

  private void showPicture(Image image, ScriptFile file) {
    ImageView view = new ImageView(image);
    view.setPreserveRatio(true);
    view.setAccessibleText(file.name());
    view.fitWidthProperty().bind(Bindings.min(widthProperty(), image.getWidth()));
    view.fitHeightProperty().bind(Bindings.min(heightProperty(), image.getHeight()));
    getChildren().setAll(view);
  }

  private void showText(byte[] start, ScriptFile file) {
    List<String> lines = lines(start);
    if (lines.isEmpty()) {
      say(start.length == 0 ? "script.preview.empty" : "script.preview.none");
      return;
    }
    LineList<String> list = new LineList<>(line -> line);
    list.getStyleClass().add("file-text");
    list.setAccessibleText(file.name());
    list.getItems().setAll(lines);
    BorderPane pane = new BorderPane(list);
    if (file.bytes() > start.length) {
      String size = context.texts().formats().bytes(start.length);
      pane.setBottom(LabelFactory.caption(context.texts().get("script.preview.start", size)));
    }
    getChildren().setAll(pane);
  }

  /** None unless it is UTF-8. The limit may have cut the last character. */
  static List<String> lines(byte[] start) {
    String text = new String(start, StandardCharsets.UTF_8).replaceAll("^\\uFEFF|\\uFFFD\\z", "");
    return text.contains("\0") || text.contains("\uFFFD")
        ? List.of()
        : text.lines()
            .map(line -> Words.safeLine(ScriptLimits.shortened(line, MAX_COLUMNS)))
            .toList();
  }

  private void say(String key) {
    showHint(context.texts().get(key));
  }

  private void showHint(String text) {
    getChildren().setAll(LabelFactory.placeholder(text));
  }
}
