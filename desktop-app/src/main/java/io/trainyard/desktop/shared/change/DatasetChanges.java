package io.trainyard.desktop.shared.change;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.AllowedChanges;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.ReasonTexts;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dataset that a page shows, and the user's unsaved changes to it, with Undo. The changes are
 * in desktop.json, so all pages have the same ones, also after a restart. Use it on the JavaFX
 * thread.
 */
public final class DatasetChanges implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DatasetChanges.class);
  private static final int MAX_UNDO = 100;

  private final PageContext context;
  private final ReadOnlyObjectWrapper<Optional<Versions>> versions =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Draft> draft = new ReadOnlyObjectWrapper<>(Draft.EMPTY);
  private final Deque<Draft> earlier = new ArrayDeque<>();
  private final InvalidationListener settingsListener = settings -> readDraft();
  private final InvalidationListener clusterListener = snapshot -> loadAgain();
  private final ReadOnlyObjectWrapper<Optional<String>> limit =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final Selection selection = new Selection();
  private String datasetId = "";

  /** The dataset of the draft. During a switch, listeners run while it is still the one before. */
  private String draftOwner = "";

  private Optional<String> runId = Optional.empty();
  private List<DatasetView> lastLoaded = List.of();
  private boolean loadFailed;
  private Role loadedAs = Role.ADMIN;

  /** What waits for the versions; null once it is known whether there are any. */
  private @Nullable List<Runnable> waiting;

  /** The shown version of a dataset, and all its versions with the newest first. */
  public record Versions(DatasetView shown, List<DatasetView> all) {
    DatasetView newest() {
      return all.get(0);
    }
  }

  public DatasetChanges(PageContext context) {
    this.context = context;
    context.preferences().settings().addListener(settingsListener);
    context.connection().snapshot().addListener(clusterListener);
  }

  /** Empty until they are loaded, and for a dataset that is gone or cannot be changed. */
  public ReadOnlyObjectProperty<Optional<Versions>> versions() {
    return versions.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<Draft> draft() {
    return draft.getReadOnlyProperty();
  }

  /** Why the master takes no changes of this dataset, or no new items. */
  public ReadOnlyObjectProperty<Optional<String>> limit() {
    return limit.getReadOnlyProperty();
  }

  /** Whether the master has said that it takes no changes at all. */
  public boolean refusesAll() {
    return limit.get().isPresent() && versions.get().isEmpty();
  }

  /** What the shown dataset predicts, also if it cannot be changed. */
  LabelKind kind() {
    return lastLoaded.stream()
        .filter(this::shows)
        .findAny()
        .map(dataset -> LabelType.of(dataset).kind())
        .orElse(LabelPresenters.USUAL);
  }

  public boolean takesItems() {
    return versions.get().filter(now -> allowed(now.shown()).additions()).isPresent();
  }

  boolean shows(DatasetView dataset) {
    return dataset.id().equals(datasetId);
  }

  /** Returns the selection, which changes with the dataset. */
  Selection selection() {
    return selection;
  }

  public PageContext context() {
    return context;
  }

  /** The run whose model proposes labels, and which is trained again. */
  Optional<String> runId() {
    return runId;
  }

  LabelSet labels() {
    return versions
        .get()
        .map(all -> LabelSet.of(all.shown()))
        .orElse(new LabelSet(List.of(), false));
  }

  /** Returns the work that draws a new file as an item of the dataset that is shown now. */
  BlockingWork<Optional<ItemDrawing>> preview(Path file) {
    Optional<KindView> kind = versions.get().map(all -> KindViews.of(all.shown().kind()));
    Optional<String> run = runId;
    return progress ->
        kind.isEmpty()
            ? Optional.empty()
            : kind.get().preview(file, context.client().models(), run);
  }

  /** Names the keys that decide about an item; empty if the dataset cannot be changed. */
  String keysHint(boolean stored) {
    boolean proposes = runId.isPresent() && !(stored && labels().numbers());
    Stream<String> keys =
        Stream.of(
                proposes ? "change.keys.accept" : "",
                stored ? "change.keys.keep" : "",
                "change.keys.leaveOut")
            .filter(key -> !key.isEmpty());
    return versions.get().isEmpty()
        ? ""
        : new ChangeTexts(context.texts()).keys(labels().byDigit(draft.get()), keys);
  }

  /**
   * The version of a dataset that has unsaved changes, or else the given one. Changes so stay in
   * view when someone else saves a version.
   */
  public String withUnsavedChanges(String dataset) {
    List<String> ids = lastLoaded.stream().map(DatasetView::id).toList();
    return ids.stream()
        .filter(id ->
            ids.contains(dataset)
                && (stored(id).changesAnything() || (id.equals(datasetId) && canUndo())))
        .findFirst()
        .orElse(dataset);
  }

  /** Switches to a dataset by its id; an empty one shows none. */
  public void open(String dataset, Optional<String> run) {
    if (!dataset.equals(datasetId) || !run.equals(runId)) {
      if (!dataset.equals(datasetId)) {
        selection.changed();
      }
      datasetId = dataset;
      runId = run;
      earlier.clear();
      waiting = dataset.isEmpty() ? null : new ArrayList<>();
      limit.set(Optional.empty());
      versions.set(Optional.empty());
      readDraft();
      load(() -> {});
    }
  }

  /** Loads the versions again, and then runs the action if they are still shown. */
  void load(Runnable then) {
    String asked = datasetId;
    loadFailed = false;
    loadedAs = context.snapshot().me().role();
    if (!asked.isEmpty()) {
      context.start(
          selection.guard(
              BackgroundTask.unlisted(
                      asked, progress -> context.client().datasets().versions(asked))
                  .onSuccess(list -> loaded(asked, list.datasets(), then))
                  .onFailure(this::failed)));
    }
  }

  private void loaded(String asked, List<DatasetView> all, Runnable then) {
    lastLoaded = all;
    Optional<DatasetView> shown =
        all.stream().filter(dataset -> dataset.id().equals(asked)).findFirst();
    Runnable rest =
        selection.guardAction(() -> {
          limit.set(shown.flatMap(dataset -> ReasonTexts.of(context.texts(), allowed(dataset))));
          settle();
          then.run();
        });
    // A listener may open another version.
    versions.set(
        shown
            .filter(dataset -> allowed(dataset).corrections())
            .map(dataset -> new Versions(dataset, all)));
    rest.run();
  }

  /** Runs an action as soon as it is known whether the dataset can be changed. */
  void whenLoaded(Runnable action) {
    if (waiting == null) {
      action.run();
    } else {
      waiting.add(action);
    }
  }

  private void settle() {
    List<Runnable> actions = Objects.requireNonNullElse(waiting, List.of());
    waiting = null;
    actions.forEach(Runnable::run);
  }

  /** Returns the allowed changes. They are guessed if the master could not determine them. */
  private AllowedChanges allowed(DatasetView dataset) {
    Optional<CodedReason> denial =
        context
            .snapshot()
            .rights()
            .denial(Route.DATASET_VERSION_ADD, dataset.name(), dataset.submittedBy());
    if (denial.isPresent()) {
      return AllowedChanges.none(denial.get());
    } else if (dataset.allowedChanges() != null) {
      return dataset.allowedChanges();
    }
    if (dataset.synthetic() || dataset.name().equals(TaskRequest.DEFAULT_DATASET)) {
      return AllowedChanges.none(CodedReason.of(ReasonCode.CHANGE_BUILT_IN));
    }
    return KindViews.of(dataset.kind()).forecasts()
        ? AllowedChanges.none(CodedReason.of(ReasonCode.CHANGE_FORECAST))
        : AllowedChanges.ALL;
  }

  /** If the dataset was removed, the page stays as it is, without versions. */
  private void failed(Exception failure) {
    loadFailed = !ClusterApi.isNotFound(failure);
    LOG.atDebug().setCause(failure).log("The versions of a dataset could not be loaded");
    if (!loadFailed) {
      settle();
    }
  }

  private void loadAgain() {
    if (loadedAs != context.snapshot().me().role() || loadFailed) {
      load(() -> {});
    }
  }

  private void readDraft() {
    Draft stored = stored(datasetId);
    draftOwner = datasetId;
    if (!stored.equals(draft.get())) {
      // Another page has changed it.
      earlier.clear();
      draft.set(stored);
    }
  }

  /** Makes a change that Undo takes back. */
  public void change(UnaryOperator<Draft> change) {
    Draft next = change.apply(draft.get());
    if (!next.equals(draft.get())) {
      earlier.push(draft.get());
      if (earlier.size() > MAX_UNDO) {
        earlier.removeLast();
      }
      amend(next);
    }
  }

  /** Makes changes to the dataset that is shown now, also when another one is shown by then. */
  public Consumer<UnaryOperator<Draft>> changeLater() {
    String owner = draftOwner;
    return change -> {
      if (owner.equals(draftOwner)) {
        change(change);
      } else {
        store(owner, change.apply(stored(owner)));
      }
    };
  }

  /** Makes a change that belongs to the one before. */
  void amend(Draft next) {
    // A listener may open another dataset.
    String owner = draftOwner;
    draft.set(next);
    store(owner, next);
  }

  boolean canUndo() {
    return !earlier.isEmpty();
  }

  public void undo() {
    if (canUndo()) {
      amend(earlier.pop());
    }
  }

  /** Hands what is left of a saved draft to the new version. The page may show another by now. */
  void saved(String baseId, Draft sent, String newId) {
    Draft now = stored(baseId);
    store(baseId, now.staying(sent));
    store(newId, now.movingOn(sent, stored(newId)));
  }

  /** Reads the draft of a dataset. It ignores one that version 0.3.0 stored for no dataset. */
  Draft stored(String dataset) {
    return dataset.isEmpty()
        ? Draft.EMPTY
        : context.preferences().view("draft " + dataset, Draft.class, Draft.EMPTY);
  }

  private void store(String dataset, Draft next) {
    if (next.equals(Draft.EMPTY) || dataset.isEmpty()) {
      context.preferences().forget("draft " + dataset);
    } else {
      context.preferences().remember("draft " + dataset, next);
    }
  }

  @Override
  public void close() {
    context.preferences().settings().removeListener(settingsListener);
    context.connection().snapshot().removeListener(clusterListener);
  }
}
