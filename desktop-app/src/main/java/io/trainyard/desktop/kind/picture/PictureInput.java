package io.trainyard.desktop.kind.picture;

import io.trainyard.contract.model.PictureUse;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.Questions;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.Translations;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Supplier;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;

/** Shows one picture with its file name. For a model of drawings, the user can also draw. */
final class PictureInput implements ItemInput {
  private static final double SHOWN_SIDE = 1024;

  private final PageContext context;
  private final Translations texts;
  private final Questions questions;
  private final DrawingPad pad;
  private final Label fileName = LabelFactory.optional("caption");
  private final boolean detects;
  private final Button pictures;
  private final Node card;
  private @Nullable RunningTask loading;

  PictureInput(PageContext context, FileButtons files, Questions questions, PictureItems items) {
    this.context = context;
    this.texts = context.texts();
    this.questions = questions;
    this.detects = items.detects();
    String hint = texts.get(items.drawable() ? "models.drawHint" : "models.dropHint");
    this.pad =
        new DrawingPad(context.activeTheme(), items.drawable(), hint, this::drawn, this::choose);
    this.pictures = files.pictures();
    Node[] buttons = {pictures, files.folder(), Buttons.of(texts.get("models.clear"), pad::clear)};
    card = detects ? bar(buttons) : card(buttons, items.drawable());
  }

  private Node card(Node[] buttons, boolean drawable) {
    VBox.setVgrow(pad, Priority.ALWAYS);
    TitledCard titled =
        new TitledCard(texts.get("models.draw"), pad, fileName, new FlowPane(8, 8, buttons));
    titled.getStyleClass().add("drawing-card");
    titled.note().setText(drawable ? texts.get("models.orDrop") : "");
    return titled;
  }

  /** Each detector shows the picture itself, with its own boxes. */
  private Node bar(Node[] buttons) {
    HBox bar = LabelFactory.line(8, buttons);
    bar.getChildren().add(fileName);
    return bar;
  }

  @Override
  public void choose() {
    pictures.fire();
  }

  @Override
  public Node node() {
    return card;
  }

  private void drawn(HandDrawing drawing) {
    stop();
    fileName.setText("");
    if (drawing.isEmpty()) {
      questions.askNothing();
    } else {
      questions.askFile(drawing::png);
    }
  }

  /** Accepts only what the window can draw, which is fewer formats than models take. */
  @Override
  public boolean canShow(Path file) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    return name.matches(".*\\.(png|jpe?g|hei[cf]|hif|avif)") && !Files.isDirectory(file);
  }

  @Override
  public void load(Path file) {
    stop();
    String title = texts.get("models.openThis", file.getFileName());
    loading =
        context.start(
            BackgroundTask.unlisted(title, progress -> read(file))
                .onSuccess(picture -> loaded(file, picture))
                .onFailure(failure -> context.notifications().failed(title, failure)));
  }

  private void loaded(Path file, Loaded picture) {
    pad.showPicture(picture.image());
    fileName.setText(String.valueOf(file.getFileName()));
    if (detects) {
      questions.askObjects(picture.file(), picture.image());
    } else {
      questions.askFile(picture.file());
    }
  }

  @Override
  public void stop() {
    if (loading != null) {
      loading.cancel();
      loading = null;
    }
  }

  private record Loaded(@Nullable Image image, Supplier<byte[]> file) {}

  /** A file that is too large for a request is sent as it is shown. */
  private Loaded read(Path file) throws IOException {
    if (Files.size(file) > PictureUse.MAX_STORED_FILE_BYTES) {
      throw new IOException(texts.get("models.tooLarge"));
    }
    byte[] bytes = Files.readAllBytes(file);
    Image image = PicturePreview.of(bytes, SHOWN_SIDE).orElse(null);
    byte[] sent = image != null && bytes.length > PictureUse.MAX_FILE_BYTES ? png(image) : bytes;
    return new Loaded(image, () -> sent);
  }

  private static byte[] png(Image image) throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(SwingFXUtils.fromFXImage(image, null), "png", png);
    return png.toByteArray();
  }
}
