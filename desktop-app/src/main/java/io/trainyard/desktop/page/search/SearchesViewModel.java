package io.trainyard.desktop.page.search;

import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.CoalescingRequest;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.task.TaskRunner;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/** All searches, and the opened one with its trials. Use it on the JavaFX thread. */
final class SearchesViewModel {
  private final SearchApi api;
  private final TaskRunner tasks;
  private final BiConsumer<String, Exception> failureListener;
  private final LiveRows<SearchView> rows = new LiveRows<>(SearchView::searchId);
  private final ReadOnlyObjectWrapper<@Nullable SearchView> opened = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyObjectWrapper<@Nullable String> refreshError =
      new ReadOnlyObjectWrapper<>();
  private final ReadOnlyBooleanWrapper loaded = new ReadOnlyBooleanWrapper();
  private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();
  private final CoalescingRequest<List<SearchView>> listRequest;
  private final Selection selection = new Selection();
  private @Nullable CoalescingRequest<SearchView> openedRequest;

  /**
   * Creates an empty model; {@link #refresh} loads the searches.
   *
   * @param failureListener receives the title and the cause of each failed command
   */
  SearchesViewModel(
      SearchApi api, TaskRunner tasks, BiConsumer<String, Exception> failureListener) {
    this.api = api;
    this.tasks = tasks;
    this.failureListener = failureListener;
    this.listRequest =
        new CoalescingRequest<>(
            tasks,
            BackgroundTask.unlisted("", progress -> api.list())
                .onSuccess(this::listLoaded)
                .onFailure(this::refreshFailed));
  }

  /** Changes with the opened search. */
  Selection selection() {
    return selection;
  }

  LiveRows<SearchView> rows() {
    return rows;
  }

  /** The search whose trials are shown; null while the list is shown. */
  ReadOnlyObjectProperty<@Nullable SearchView> opened() {
    return opened.getReadOnlyProperty();
  }

  /** Why the last refresh failed; null if it succeeded. */
  ReadOnlyObjectProperty<@Nullable String> refreshError() {
    return refreshError.getReadOnlyProperty();
  }

  /** Whether the list has been loaded at least once. */
  ReadOnlyBooleanProperty loaded() {
    return loaded.getReadOnlyProperty();
  }

  /** Whether a command on the opened search has no answer yet. */
  ReadOnlyBooleanProperty busy() {
    return busy.getReadOnlyProperty();
  }

  /** Loads what is shown: the list, or the opened search with its trials. */
  void refresh() {
    CoalescingRequest<SearchView> request = openedRequest;
    if (request == null) {
      listRequest.request();
    } else {
      request.request();
    }
  }

  private void listLoaded(List<SearchView> searches) {
    loaded.set(true);
    refreshError.set(null);
    rows.show(searches);
  }

  private void refreshFailed(Exception failure) {
    refreshError.set(String.valueOf(failure.getMessage()));
  }

  /** Opens a search and loads its trials. */
  void open(SearchView search) {
    String id = search.searchId();
    selection.changed();
    opened.set(search);
    openedRequest =
        new CoalescingRequest<>(
            tasks,
            selection.guard(
                BackgroundTask.unlisted("", progress -> api.find(id))
                    .onSuccess(this::openedLoaded)
                    .onFailure(this::refreshFailed)));
    refresh();
  }

  private void openedLoaded(SearchView newer) {
    refreshError.set(null);
    opened.set(newer);
  }

  /** Returns to the list. */
  void closeSearch() {
    selection.changed();
    opened.set(null);
    openedRequest = null;
    refresh();
  }

  void pause(String title) {
    command(title, api::pause);
  }

  void resume(String title) {
    command(title, api::resume);
  }

  void cancel(String title) {
    command(title, api::cancel);
  }

  /** Deletes the opened search. */
  void remove(String title, Runnable then) {
    command(title, api::remove, selection.guardAction(then));
  }

  private void command(String title, Consumer<String> call) {
    command(title, call, this::reload);
  }

  private void command(String title, Consumer<String> call, Runnable then) {
    SearchView search = opened.get();
    if (search == null) {
      return;
    }
    busy.set(true);
    tasks
        .start(
            BackgroundTask.of(
                    title,
                    progress -> {
                      call.accept(search.searchId());
                      return title;
                    })
                .onSuccess(done -> then.run())
                .onFailure(failure -> failureListener.accept(title, failure)))
        .onEnd(() -> busy.set(false));
  }

  private void reload() {
    CoalescingRequest<SearchView> request = openedRequest;
    if (request != null) {
      // An answer that is under way may be older than the command.
      request.invalidate();
      request.request();
    }
  }
}
