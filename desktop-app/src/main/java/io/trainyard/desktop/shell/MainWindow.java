package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.control.ShortenedTextTooltips;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.desktop.preferences.WindowBounds;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.stage.PopupWindow;
import javafx.stage.Stage;
import javafx.stage.Window;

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
    stage.setOnCloseRequest(new WindowClosing(stage, session));
    layout.bindKeys(scene);
    new ShortenedTextTooltips().follow(scene);
    StyleSheets.apply(scene, session.activeTheme().theme().get());
    session.activeTheme().theme().addListener((o, before, now) -> StyleSheets.apply(scene, now));
    Window.getWindows().addListener((ListChangeListener<Window>) change -> applyThemeToPopups());
    session.preferences().settings().addListener((o, before, now) -> changed(before, now));
    FileChoosers.lastFolder().set(session.preferences().view(FOLDER, String.class, ""));
    memory.restore(session.preferences().get().window());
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
