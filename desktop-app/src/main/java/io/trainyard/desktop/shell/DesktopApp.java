package io.trainyard.desktop.shell;

import io.trainyard.desktop.theme.StyleSheets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import javafx.application.Application;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/** Starts and stops the control center as a JavaFX application. */
public final class DesktopApp extends Application {
  private final Map<String, String> environment;
  private @Nullable ApplicationSession session;
  private @Nullable MainWindow window;

  /** Called by JavaFX. */
  public DesktopApp() {
    this(System.getenv());
  }

  /** Uses these environment variables. */
  public DesktopApp(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  /** Sets up logging and JSON on another thread, which can work while JavaFX starts. */
  public static void prepare() {
    Thread thread = new Thread(ApplicationSession::prepare, "prepare");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void start(Stage stage) {
    StyleSheets.loadFonts();
    ApplicationSession opened =
        ApplicationSession.open(environment, page -> getHostServices().showDocument(page));
    session = opened;
    // The first answer of the cluster can then be there for the first frame.
    opened.connection().start();
    StyleSheets.applyToControls(opened.activeTheme().theme().get());
    MainWindow main = new MainWindow(stage, opened);
    window = main;
    main.show();
    Optional<Path> pictures = Screenshots.requestedFolder();
    pictures.ifPresent(folder -> new Screenshots(main, stage, opened, folder).start());
    if (StartupRehearsal.isRequested()) {
      new StartupRehearsal(main).next();
    }
  }

  /** Closes only the window; runs continue. */
  @Override
  public void stop() {
    if (window != null) {
      window.close();
    }
    if (session != null) {
      session.close();
    }
  }
}
