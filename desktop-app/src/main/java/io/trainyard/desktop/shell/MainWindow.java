package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.LocalUse;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.control.ShortenedTextTooltips;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.desktop.preferences.WindowBounds;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Alert;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.scene.image.Image;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

/** The main window with its position, theme and language. */
final class MainWindow {
  private static final String FOLDER = "folder";
  private static final double MIN_WIDTH = 1024;
  private static final double MIN_HEIGHT = 680;

  private final Stage stage;
  private final ApplicationSession session;
  private final Scene scene;
  private final WindowBoundsMemory memory;
  private WindowContent layout;
  private Language language;
  private boolean deciding;

  MainWindow(Stage stage, ApplicationSession session) {
    this.stage = stage;
    this.session = session;
    this.language = ApplicationSession.language(session.preferences().get());
    this.layout = new WindowContent(session, new Translations(language));
    this.scene = new Scene(layout.node());
    this.memory = new WindowBoundsMemory(stage);
    bind();
  }

  private void bind() {
    stage.setTitle("Trainyard");
    stage.getIcons().setAll(Stream.of(16, 32, 48, 128, 256).map(MainWindow::icon).toList());
    stage.setMinWidth(MIN_WIDTH);
    stage.setMinHeight(MIN_HEIGHT);
    stage.setScene(scene);
    stage.setOnCloseRequest(this::closeRequested);
    layout.bindKeys(scene);
    new ShortenedTextTooltips().follow(scene);
    StyleSheets.apply(scene, session.activeTheme().theme().get());
    session.activeTheme().theme().addListener((o, before, now) -> StyleSheets.apply(scene, now));
    Window.getWindows().addListener((ListChangeListener<Window>) change -> applyThemeToPopups());
    session.preferences().settings().addListener((o, before, now) -> changed(before, now));
    FileChoosers.lastFolder().set(session.preferences().view(FOLDER, String.class, ""));
    memory.restore(session.preferences().get().window());
  }

  /**
   * Asks before closing if the cluster that this window has started is training. {@link
   * LocalClusterControl#leave} then carries out the answer.
   */
  private void closeRequested(WindowEvent request) {
    request.consume();
    if (deciding) {
      return;
    }
    deciding = true;
    Translations texts = new Translations(language);
    session
        .tasks()
        .start(
            BackgroundTask.of(texts.get("shell.closing"), progress -> session.localCluster().use())
                .onSuccess(use -> decide(texts, use))
                .onFailure(failure -> decide(texts, LocalUse.UNKNOWN)))
        .onEnd(() -> deciding = false);
  }

  private void decide(Translations texts, LocalUse use) {
    switch (use) {
      case TRAINING -> ask(texts, texts.get("shell.closing.training"));
      case MOVING -> ask(texts, texts.get("shell.closing.moving"));
      case UNKNOWN -> ask(texts, texts.get("shell.closing.unknown"));
      case NOT_OURS, IDLE, SERVING -> stage.close();
    }
  }

  private void ask(Translations texts, String title) {
    ButtonType keep = new ButtonType(texts.get("shell.closing.keep"), ButtonData.YES);
    ButtonType stop = new ButtonType(texts.get("shell.closing.stop"), ButtonData.NO);
    ButtonType cancel = new ButtonType(texts.get("shell.cancel"), ButtonData.CANCEL_CLOSE);
    Alert question =
        new Alert(Alert.AlertType.NONE, texts.get("shell.closing.text"), keep, stop, cancel);
    question.setTitle("Trainyard");
    question.setHeaderText(title);
    question.initOwner(stage);
    question
        .showAndWait()
        .filter(answer -> !answer.equals(cancel))
        .ifPresent(answer -> {
          session.localCluster().stopOnLeaving(answer.equals(stop));
          stage.close();
        });
  }

  /** Saves the position. Call it before the session closes. */
  void close() {
    WindowBounds bounds = memory.current();
    session.preferences().change(settings -> settings.withWindow(bounds));
    session.preferences().remember(FOLDER, FileChoosers.lastFolder().get());
    layout.close();
  }

  /** Menus and tooltips have their own scenes, which do not inherit our style sheets. */
  private void applyThemeToPopups() {
    for (Window window : Window.getWindows()) {
      if (window instanceof PopupWindow && window.getScene() != null) {
        var sheets = StyleSheets.sheets(session.activeTheme().theme().get());
        if (!window.getScene().getStylesheets().containsAll(sheets)) {
          window.getScene().getStylesheets().setAll(sheets);
        }
      }
    }
  }

  private void changed(DesktopSettings before, DesktopSettings now) {
    if (!Objects.equals(before.theme(), now.theme()) && now.theme() != null) {
      session.activeTheme().theme().set(now.theme());
    }
    if (!Objects.equals(before.cluster(), now.cluster())
        || !before.clusters().equals(now.clusters())) {
      session.connection().reconnect();
    }
    if (ApplicationSession.language(now) != language) {
      showInLanguage(ApplicationSession.language(now));
    }
  }

  private void showInLanguage(Language other) {
    language = other;
    PageName here = layout.currentPage();
    Node focused = scene.getFocusOwner();
    layout.close();
    layout = new WindowContent(session, new Translations(other));
    scene.setRoot(layout.node());
    layout.bindKeys(scene);
    layout.open(here);
    Node same = focused == null ? null : scene.lookup("#" + focused.getId());
    if (same != null) {
      same.requestFocus();
    }
  }

  void show() {
    stage.show();
    layout.open(PageName.HOME);
  }

  WindowContent layout() {
    return layout;
  }

  private static Image icon(int size) {
    String file = "icon-" + size + ".png";
    return new Image(
        Objects.requireNonNull(MainWindow.class.getResource(file), file).toExternalForm());
  }
}
