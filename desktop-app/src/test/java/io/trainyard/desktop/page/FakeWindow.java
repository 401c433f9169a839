package io.trainyard.desktop.page;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.Navigation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.context.UserNotifications.Notification;
import io.trainyard.desktop.live.FeedListener;
import io.trainyard.desktop.live.FeedStatus;
import io.trainyard.desktop.live.LiveFeeds;
import io.trainyard.desktop.live.LiveFeeds.Feed;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.localcluster.home.TrainyardHome;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.ReadOnlyObjectProperty;

/**
 * A window for tests: holds background tasks, streams nothing, records failures and opened pages.
 */
public final class FakeWindow implements LiveFeeds, UserNotifications, Navigation {
  private final ManualTaskExecutor tasks = new ManualTaskExecutor();
  private final List<String> failures = new ArrayList<>();
  private final List<String> opened = new ArrayList<>();
  private final List<Notification> notifications = new ArrayList<>();

  /**
   * Creates the services of a page.
   *
   * @param folder the folder for desktop.json
   */
  public PageContext context(ClusterConnection clusterConnection, Path folder) {
    return context(Language.ENGLISH, clusterConnection, folder);
  }

  /** Creates the services of a page in a language. */
  public PageContext context(Language language, ClusterConnection clusterConnection, Path folder) {
    return new PageContext(
        clusterConnection,
        this,
        tasks.tasks(),
        new Translations(language),
        DesktopSettingsStore.open(folder.resolve("desktop.json"), tasks.tasks()),
        new ActiveTheme(Theme.DARK),
        this,
        this,
        Clock.systemUTC(),
        computer(folder));
  }

  public static LocalComputer computer(Path home) {
    return new LocalComputer(new TrainyardHome(home), System.getenv(), _ -> {});
  }

  /** For a view that asks no cluster. */
  public DatasetChanges withoutDataset(Path folder) {
    ClientConfig nobody = ClientConfig.of(List.of(URI.create("http://127.0.0.1:1")), "token");
    return new DatasetChanges(context(new FakeConnection(new TrainyardClient(nobody)), folder));
  }

  public ManualTaskExecutor tasks() {
    return tasks;
  }

  public List<String> failures() {
    return failures;
  }

  /** The names of opened pages and ids of opened runs, in order. */
  public List<String> opened() {
    return opened;
  }

  @Override
  public Feed follow(String runId, FeedListener listener) {
    return () -> {};
  }

  @Override
  public ReadOnlyObjectProperty<FeedStatus> status() {
    throw new UnsupportedOperationException();
  }

  /** The notifications that were shown, in order. */
  public List<Notification> notifications() {
    return notifications;
  }

  @Override
  public void show(Notification notification) {
    notifications.add(notification);
  }

  @Override
  public void failed(String whatWasAsked, Exception failure) {
    failures.add(whatWasAsked);
  }

  @Override
  public void open(PageName page) {
    opened.add(page.name());
  }

  @Override
  public void openRun(String runId) {
    opened.add(runId);
  }

  @Override
  public void openSearch(String searchId) {
    opened.add("search " + searchId);
  }

  @Override
  public void compare(List<String> runIds) {
    opened.addAll(runIds);
  }

  @Override
  public void startLocal(StartIntent intent) {
    opened.add("start");
  }

  @Override
  public void changeLocal(LocalChange change) {
    opened.add(change.title());
  }

  @Override
  public void addData(List<Path> files) {
    opened.add("add " + files);
  }

  @Override
  public void trainOn(String dataset) {
    opened.add("train on " + dataset);
  }

  @Override
  public void cloneWithEdits(RunView run) {
    throw new UnsupportedOperationException();
  }
}
