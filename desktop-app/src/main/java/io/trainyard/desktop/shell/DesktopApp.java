package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.thread.DaemonThreads;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.application.Application;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/** Starts and stops the control center as a JavaFX application. */
public final class DesktopApp extends Application {
  /** JavaFX creates the application itself, and passes nothing to it. */
  private static @Nullable LocalClusterControl prepared;

  private final Map<String, String> environment;
  private final LocalClusterControl localCluster;
  private @Nullable ApplicationSession session;
  private @Nullable MainWindow window;

  /** Called by JavaFX, after {@link #prepare}. */
  public DesktopApp() {
    this(System.getenv(), Objects.requireNonNull(prepared));
  }

  public DesktopApp(Map<String, String> environment) {
    this(environment, new LocalClusterControl(TrainyardHome.open(environment), environment));
  }

  private DesktopApp(Map<String, String> environment, LocalClusterControl localCluster) {
    this.environment = Map.copyOf(environment);
    this.localCluster = localCluster;
  }

  /** Starts the embedded mode, logging and JSON on other threads, while JavaFX starts. */
  public static void prepare() {
    Map<String, String> environment = System.getenv();
    TrainyardHome home = TrainyardHome.open(environment);
    LocalClusterControl control = new LocalClusterControl(home, environment);
    prepared = control;
    control.settleInterruptedWork();
    // After SIGTERM, JavaFX does not call stop.
    Runtime.getRuntime().addShutdownHook(new Thread(control::leave, "leave"));
    DaemonThreads.start(
        "start",
        () -> {
          if (!StartupRehearsal.isRequested()
              && ApplicationSession.selectsThisComputer(home, environment)) {
            control.startEarly();
          }
        });
    DaemonThreads.start("prepare", DesktopSettingsStore::prepare);
  }

  @Override
  public void start(Stage stage) {
    StyleSheets.loadFonts();
    ApplicationSession opened =
        ApplicationSession.open(
            environment, localCluster, page -> getHostServices().showDocument(page));
    session = opened;
    // The first answer of the cluster can then be there for the first frame.
    opened.connection().start();
    StyleSheets.applyToControls(opened.activeTheme().theme().get());
    MainWindow main = new MainWindow(stage, opened);
    window = main;
    main.show();
    main.layout().showNotes();
    Optional<Path> pictures = Screenshots.requestedFolder();
    pictures.ifPresent(folder -> new Screenshots(main, stage, opened, folder).start());
    new CompareTiming(main, stage, opened).startIfRequested();
    if (StartupRehearsal.isRequested()) {
      new StartupRehearsal(main).next();
    } else if (opened.preferences().get().cluster() == null && localCluster.startsUnasked()) {
      main.layout().startLocal(StartIntent.HOME);
    }
  }

  /** Closes the window, and stops what it has started unless that is still needed. */
  @Override
  public void stop() {
    if (window != null) {
      window.close();
    }
    if (session != null) {
      session.close();
    }
    localCluster.leave();
  }
}
