package io.trainyard.desktop.context;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterAddress;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.live.LiveFeeds;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.time.Clock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The services that every page gets in its constructor.
 *
 * @param connection the connected cluster, its client and its latest state
 * @param live streams of metrics and log lines
 * @param tasks runs blocking work in the background
 * @param texts the texts in the chosen language
 * @param preferences the settings saved in desktop.json
 * @param activeTheme the current theme, for custom drawing
 * @param notifications shows notifications
 * @param navigation opens other pages
 * @param clock the current time; fixed in tests
 * @param computer the one on which the window runs
 */
public record PageContext(
    ClusterConnection connection,
    LiveFeeds live,
    TaskRunner tasks,
    Translations texts,
    DesktopSettingsStore preferences,
    ActiveTheme activeTheme,
    UserNotifications notifications,
    Navigation navigation,
    Clock clock,
    LocalComputer computer) {

  /** Returns the REST client, whose calls block. It is for view models, not for views. */
  public TrainyardClient client() {
    return connection.client();
  }

  /** Returns the latest known state of the cluster. */
  public ClusterSnapshot snapshot() {
    return connection.snapshot().get();
  }

  public boolean isConnected() {
    return connection.state().get() instanceof ConnectionState.Connected;
  }

  /** Opens a run that the snapshot does not have yet. */
  public void openNewRun(RunView run) {
    connection.updateRun(run);
    navigation.openRun(run.runId());
  }

  public void inform(String title, String detail) {
    notifications.show(UserNotifications.Kind.INFO, title, detail);
  }

  public void warn(String title, String detail) {
    notifications.show(UserNotifications.Kind.WARNING, title, detail);
  }

  /** Starts a task that handles its own failure. */
  public RunningTask start(BackgroundTask<?> task) {
    return tasks.start(task);
  }

  /** Tells the user that something they asked for is done. */
  public void succeeded(String title, String detail) {
    notifications.show(UserNotifications.Kind.SUCCESS, title, detail);
  }

  /** Runs a task in the background, shows its progress and reports a failure. */
  public <T> RunningTask run(String title, BlockingWork<T> work, Consumer<? super T> onSuccess) {
    return tasks.start(
        BackgroundTask.of(title, work)
            .onSuccess(onSuccess)
            .onFailure(failure -> notifications.failed(title, failure)));
  }

  /** Like {@link #run}, for work without a result. */
  public void perform(String title, BlockingWork.Command command, Runnable onSuccess) {
    run(title, BlockingWork.of(command), done -> onSuccess.run());
  }

  /** Whether the window shows what runs on this computer, which may be workers that it lends. */
  public boolean usesLocalCluster() {
    return preferences.get().cluster() == null && !usesRemoteCluster();
  }

  /** Whether the window shows a cluster that this computer has joined without lending. */
  public boolean usesRemoteCluster() {
    return connection.address().map(ClusterAddress::fingerprint).isPresent();
  }

  public Access access() {
    return new Access(this);
  }

  public ClusterApi clusterApi() {
    return new ClusterApi(connection);
  }

  /** Selects a saved cluster by its name, or this computer with null. */
  public void useCluster(@Nullable String name) {
    preferences.change(now -> now.withCluster(name));
  }
}
