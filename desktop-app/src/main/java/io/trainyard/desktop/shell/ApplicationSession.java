package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.ActiveClusterFinder;
import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.PollingClusterConnection;
import io.trainyard.desktop.live.LiveFeeds;
import io.trainyard.desktop.live.RunFeedFactory;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.task.UiThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.localcluster.home.ClusterKind;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.time.Clock;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services that exist as long as the program. They outlive a change of the language, which
 * rebuilds the window.
 */
record ApplicationSession(
    TrainyardHome home,
    TaskRunner tasks,
    DesktopSettingsStore preferences,
    PollingClusterConnection connection,
    LiveFeeds live,
    LocalClusterControl localCluster,
    ComposeControl compose,
    Consumer<String> browser,
    ActiveTheme activeTheme,
    Clock clock)
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ApplicationSession.class);
  private static final String FILE = "desktop.json";

  /** Whether the window will show this computer. For any thread, before {@link #open}. */
  static boolean selectsThisComputer(TrainyardHome home, Map<String, String> environment) {
    return ClusterKind.chosenIn(environment)
        .map(kind -> kind != ClusterKind.COMPOSE)
        .orElseGet(() -> !DesktopSettingsStore.selectsSavedCluster(home.folder().resolve(FILE)));
  }

  static ApplicationSession open(
      Map<String, String> environment, LocalClusterControl localCluster, Consumer<String> browser) {
    TrainyardHome home = TrainyardHome.open(environment);
    UiThread ui = new UiThread();
    TaskRunner tasks = new TaskRunner(ui);
    Clock clock = Clock.systemUTC();
    DesktopSettingsStore preferences =
        DesktopSettingsStore.open(home.folder().resolve(FILE), tasks);
    ComposeControl compose = new ComposeControl(home, environment);
    ClusterKind.chosenIn(environment).ifPresent(kind -> choose(kind, preferences, compose));
    Translations texts = new Translations(language(preferences.get()));
    ActiveClusterFinder discovery = new ActiveClusterFinder(home, texts.get("shell.thisComputer"));
    PollingClusterConnection connection =
        new PollingClusterConnection(discovery, preferences::get, ui, clock);
    LiveFeeds live = new RunFeedFactory(connection::client, ui, clock);
    Theme theme = preferences.get().theme();
    return new ApplicationSession(
        home,
        tasks,
        preferences,
        connection,
        live,
        localCluster,
        compose,
        browser,
        new ActiveTheme(theme == null ? Theme.DARK : theme),
        clock);
  }

  /** Selects the cluster that the command line names; otherwise the last one stays selected. */
  private static void choose(
      ClusterKind kind, DesktopSettingsStore preferences, ComposeControl compose) {
    if (kind != ClusterKind.COMPOSE) {
      preferences.change(now -> now.withCluster(null));
    } else {
      compose
          .lastStarted()
          .ifPresent(docker -> preferences.change(now -> now.withClusterInUse(docker)));
    }
  }

  static Language language(DesktopSettings settings) {
    Language chosen = settings.language();
    return chosen == null ? Language.of(Locale.getDefault()) : chosen;
  }

  @Override
  public void close() {
    connection.close();
    try {
      preferences.close();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("The settings could not be saved");
    }
    tasks.close();
  }
}
