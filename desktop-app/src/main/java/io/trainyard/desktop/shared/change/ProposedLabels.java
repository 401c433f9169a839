package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/** What the model proposes for the unlabelled files of a draft. Use it on the JavaFX thread. */
final class ProposedLabels {
  /** Nobody labels more items in one go, and the next model orders the rest better. */
  private static final int MAX_PROPOSALS = 1000;

  private final DatasetChanges changes;
  private final PageContext context;
  private final Runnable answeredAll;
  private final ReadOnlyObjectWrapper<Optional<RunningTask>> proposing =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Optional<Exception>> failure =
      new ReadOnlyObjectWrapper<>(Optional.empty());

  /** The answers of the model that is shown. A task writes to it. */
  private Map<String, Proposer.Content> answered = new ConcurrentHashMap<>();

  private List<String> askedAbout = List.of();
  private List<NewItem> proposals = List.of();
  private @Nullable List<String> proposalsOf;

  /** {@code answeredAll} runs when the model has answered, has failed or was stopped. */
  ProposedLabels(DatasetChanges changes, Runnable answeredAll) {
    this.changes = changes;
    this.context = changes.context();
    this.answeredAll = answeredAll;
    changes
        .versions()
        .addListener((o, before, now) -> {
          if (now.isEmpty()) {
            answered = new ConcurrentHashMap<>();
            forget(Set.of());
            cancel();
            proposing.set(Optional.empty());
            failure.set(Optional.empty());
          }
        });
  }

  ReadOnlyObjectProperty<Optional<RunningTask>> proposing() {
    return proposing.getReadOnlyProperty();
  }

  /** Why some items have no proposal. */
  ReadOnlyObjectProperty<Optional<Exception>> failure() {
    return failure.getReadOnlyProperty();
  }

  /** Forgets the predictions for these files, so that the model is asked again. */
  void forget(Set<Subject> files) {
    files.forEach(file -> answered.remove(Objects.requireNonNull(file.file())));
    askedAbout = List.of();
    proposalsOf = null;
  }

  void askAboutNewFiles() {
    if (!changes.draft().get().unlabelled().equals(askedAbout)) {
      propose();
    }
  }

  /** Returns the most useful first, and none while the model predicts, so that no item moves. */
  List<NewItem> items() {
    Draft draft = changes.draft().get();
    if (!draft.unlabelled().equals(proposalsOf)) {
      proposalsOf = draft.unlabelled();
      proposals = proposals(draft).limit(MAX_PROPOSALS).toList();
    }
    return proposing.get().isPresent() ? List.of() : proposals;
  }

  private Stream<NewItem> proposals(Draft draft) {
    return draft.unlabelled().stream()
        .flatMap(this::itemsIn)
        .filter(item -> !isSaved(draft, item.subject()))
        .sorted(NewItem.MOST_USEFUL_FIRST);
  }

  /** A table that was not read offers nothing: one label would replace those of all its rows. */
  private Stream<NewItem> itemsIn(String file) {
    Proposer.Content content = answered.get(file);
    return content != null
        ? content.items().stream()
        : Stream.of(Path.of(file))
            .filter(path -> !isTable(path))
            .map(Subject::ofFile)
            .map(NewItem::of);
  }

  private boolean isTable(Path file) {
    DatasetView dataset = changes.versions().get().orElseThrow().shown();
    return KindViews.of(dataset.kind()).isTable(file, dataset);
  }

  /** The files that the model could be asked about, but has not answered. */
  List<Path> unanswered() {
    Draft draft = changes.draft().get();
    return draft.unlabelled().stream()
        .filter(file -> changes.takesItems() && changes.runId().isPresent())
        .filter(file -> !answered.containsKey(file))
        .map(Path::of)
        .filter(file -> isTable(file) || !isSaved(draft, Subject.ofFile(file)))
        .toList();
  }

  private static boolean isSaved(Draft draft, Subject item) {
    return draft
        .on(item)
        .filter(decision -> decision.action() == Decision.Action.SAVED)
        .isPresent();
  }

  /** Asks the model about the files that it has not answered yet. */
  void propose() {
    askedAbout = changes.draft().get().unlabelled();
    cancel();
    failure.set(Optional.empty());
    List<Path> files = unanswered();
    if (!files.isEmpty()) {
      start(changes.runId().orElseThrow(), changes.versions().get().orElseThrow().shown(), files);
    }
  }

  private void start(String runId, DatasetView dataset, List<Path> files) {
    Map<String, Proposer.Content> into = answered;
    RunningTask task =
        context.start(
            BackgroundTask.of(
                    context.texts().get("change.proposing"),
                    progress -> {
                      new Proposer(context.client().models(), runId, dataset, context.texts())
                          .answer(
                              files,
                              progress,
                              (file, content) -> into.put(file.toString(), content));
                      return files;
                    })
                .onSuccess(done -> {})
                .onFailure(cause -> failure.set(Optional.of(cause))));
    proposing.set(Optional.of(task));
    task.onEnd(changes.selection().guardAction(() -> ended(task)));
  }

  private void ended(RunningTask task) {
    if (proposing.get().equals(Optional.of(task))) {
      proposing.set(Optional.empty());
      proposalsOf = null;
      takeOutUnreadable();
      takeLabelledRows();
      answeredAll.run();
    }
  }

  private void takeOutUnreadable() {
    Draft draft = changes.draft().get();
    Map<String, String> errors = new LinkedHashMap<>();
    for (String file : draft.unlabelled()) {
      Optional.ofNullable(answered.get(file))
          .flatMap(Proposer.Content::error)
          .ifPresent(error -> errors.put(file, error));
    }
    if (!errors.isEmpty()) {
      Map.Entry<String, String> first = errors.entrySet().iterator().next();
      context.warn(
          context.texts().get("change.unreadable", errors.size()),
          Path.of(first.getKey()).getFileName() + ": " + first.getValue());
      askedAbout = draft.unlabelled().stream().filter(file -> !errors.containsKey(file)).toList();
      changes.amend(draft.withUnlabelled(askedAbout));
    }
  }

  /** Rows that have labels need no decision. A table of only such rows leaves the unlabelled. */
  private void takeLabelledRows() {
    Draft draft = changes.draft().get();
    List<Decision> tables = new ArrayList<>();
    List<String> rest = new ArrayList<>();
    for (String file : draft.unlabelled()) {
      Proposer.Content content = answered.get(file);
      Subject table = Subject.ofFile(Path.of(file));
      if (content != null && content.labelled() > 0 && draft.on(table).isEmpty()) {
        tables.add(new Decision(table, Decision.Action.LABEL, null, content.labelled()));
      }
      if (content == null || !content.items().isEmpty()) {
        rest.add(file);
      } else {
        answered.remove(file);
      }
    }
    askedAbout = rest;
    changes.amend(draft.with(tables).withUnlabelled(rest));
  }

  /** Stops asking. The items that have a prediction by then are offered. */
  void cancel() {
    proposing.get().ifPresent(RunningTask::cancel);
  }
}
