package io.trainyard.desktop.page.search;

import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.CoalescingRequest;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.task.TaskRunner;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/** The opened search with its trials. */
final class SearchViewModel {
  private final SearchApi api;
  private final TaskRunner tasks;
  private final BiConsumer<String, Exception> failureListener;
  private final ReadOnlyObjectWrapper<@Nullable SearchView> opened = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyObjectWrapper<@Nullable String> refreshError =
      new ReadOnlyObjectWrapper<>();

  private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();
  private final Selection selection = new Selection();
  private @Nullable CoalescingRequest<SearchView> openedRequest;

  /** {@code failureListener} receives the title and the cause of each failed command. */
  SearchViewModel(SearchApi api, TaskRunner tasks, BiConsumer<String, Exception> failureListener) {
    this.api = api;
    this.tasks = tasks;
    this.failureListener = failureListener;
  }

  /** Changes with the opened search. */
  Selection selection() {
    return selection;
  }

  /** The search whose trials are shown; null for none. */
  ReadOnlyObjectProperty<@Nullable SearchView> opened() {
    return opened.getReadOnlyProperty();
  }

  /** Why the last refresh failed; null if it succeeded. */
  ReadOnlyObjectProperty<@Nullable String> refreshError() {
    return refreshError.getReadOnlyProperty();
  }

  /** Whether a command on the opened search has no answer yet. */
  ReadOnlyBooleanProperty busy() {
    return busy.getReadOnlyProperty();
  }

  void refresh() {
    if (openedRequest != null) {
      openedRequest.request();
    }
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
                    .onFailure(failure -> refreshError.set(String.valueOf(failure.getMessage())))));
    refresh();
  }

  /** Opens a search that may be newer than the cluster's last report. */
  void load(String id, Runnable ifMissing) {
    tasks.start(
        selection.guard(
            BackgroundTask.unlisted("", _ -> api.find(id))
                .onSuccess(this::open)
                .onFailure(_ -> ifMissing.run())));
  }

  private void openedLoaded(SearchView newer) {
    refreshError.set(null);
    opened.set(newer);
  }

  void closeSearch() {
    selection.changed();
    opened.set(null);
    openedRequest = null;
    refreshError.set(null);
  }

  void pause(String title) {
    command(title, api::pause, this::reload);
  }

  void resume(String title) {
    command(title, api::resume, this::reload);
  }

  void cancel(String title) {
    command(title, api::cancel, this::reload);
  }

  void remove(String title, Runnable then) {
    command(title, api::remove, selection.guardAction(then));
  }

  private void command(String title, Consumer<String> call, Runnable then) {
    SearchView search = opened.get();
    if (search == null) {
      return;
    }
    busy.set(true);
    tasks
        .start(
            BackgroundTask.of(title, BlockingWork.of(() -> call.accept(search.searchId())))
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
