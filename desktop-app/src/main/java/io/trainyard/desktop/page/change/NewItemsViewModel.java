package io.trainyard.desktop.page.change;

import io.trainyard.client.AddedFile;
import io.trainyard.client.Additions;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.desktop.kind.KindView;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * The items that the user is adding to a dataset, with the labels that the model proposes. Use it
 * on the JavaFX thread.
 */
final class NewItemsViewModel {
  private final DatasetChanges changes;
  private final PageContext context;
  private final ReadOnlyObjectWrapper<List<NewItem>> items = new ReadOnlyObjectWrapper<>(List.of());
  private final ReadOnlyObjectWrapper<Optional<RunningTask>> proposing =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Optional<Exception>> failure =
      new ReadOnlyObjectWrapper<>(Optional.empty());

  /** The answers of the model that is shown. A task writes to it. */
  private Map<String, Proposer.Content> answered = new ConcurrentHashMap<>();

  private List<String> askedAbout = List.of();
  private boolean active;

  NewItemsViewModel(DatasetChanges changes) {
    this.changes = changes;
    this.context = changes.context();
    changes.draft().addListener((o, before, now) -> update());
    changes
        .versions()
        .addListener(
            (o, before, now) -> {
              if (now.isEmpty()) {
                answered = new ConcurrentHashMap<>();
                askedAbout = List.of();
                cancel();
              }
              update();
            });
  }

  /** The most useful first, and those that came with labels last. */
  ReadOnlyObjectProperty<List<NewItem>> items() {
    return items.getReadOnlyProperty();
  }

  ReadOnlyObjectProperty<Optional<RunningTask>> proposing() {
    return proposing.getReadOnlyProperty();
  }

  /** Why some items have no proposal. */
  ReadOnlyObjectProperty<Optional<Exception>> failure() {
    return failure.getReadOnlyProperty();
  }

  /** Proposals can take minutes, so the model is only asked while the user looks at them. */
  void setActive(boolean now) {
    active = now;
    update();
  }

  void add(List<Path> given) {
    DatasetView dataset = changes.versions().get().orElseThrow().shown();
    List<String> names = changes.labels().names(changes.draft().get());
    List<String> known = Stream.concat(names.stream(), dataset.labels().stream()).toList();
    context.run(
        context.texts().get("change.adding", dataset.name()),
        progress -> Additions.of(given, known),
        files -> {
          if (changes.versions().get().filter(now -> now.shown().equals(dataset)).isPresent()) {
            changes.change(draft -> with(draft, files, dataset));
          }
        });
  }

  private Draft with(Draft draft, List<AddedFile> files, DatasetView dataset) {
    List<Decision> labelled = new ArrayList<>();
    List<String> unlabelled = new ArrayList<>(draft.unlabelled());
    for (AddedFile file : files) {
      Subject subject = Subject.ofFile(file.path());
      String label = file.label();
      if (label != null && !changes.labels().numbers()) {
        labelled.add(Decision.label(subject, draft.nameOf(label)));
      } else if (changes.runId().isEmpty()
          && KindViews.of(dataset.kind()).isTable(file.path(), dataset)) {
        // Without a model, only saving reads a table.
        labelled.add(Decision.label(subject, null));
      } else {
        unlabelled.add(file.path().toAbsolutePath().toString());
      }
    }
    return draft.with(labelled).withUnlabelled(unlabelled);
  }

  private void update() {
    Draft draft = changes.draft().get();
    boolean shown = changes.versions().get().isPresent();
    if (active && shown && !draft.unlabelled().equals(askedAbout)) {
      propose();
    }
    Set<String> unlabelled = Set.copyOf(draft.unlabelled());
    Stream<NewItem> labelled =
        draft.decisions().values().stream()
            .map(Decision::subject)
            .filter(item -> !item.stored())
            .filter(item -> item.file() == null || !unlabelled.contains(item.file()))
            .map(NewItem::of);
    Stream<NewItem> proposed = proposing.get().isPresent() ? Stream.empty() : proposals(draft);
    List<NewItem> next = shown ? Stream.concat(proposed, labelled).toList() : List.of();
    if (!next.equals(items.get())) {
      items.set(next);
    }
  }

  private Stream<NewItem> proposals(Draft draft) {
    return draft.unlabelled().stream()
        .flatMap(
            file ->
                Optional.ofNullable(answered.get(file))
                    .map(Proposer.Content::items)
                    .orElse(List.of(NewItem.of(Subject.ofFile(Path.of(file)))))
                    .stream())
        .filter(item -> !isSaved(draft, item.subject()))
        .sorted(NewItem.MOST_USEFUL_FIRST);
  }

  private static boolean isSaved(Draft draft, Subject item) {
    return draft.on(item).filter(one -> one.action() == Decision.Action.SAVED).isPresent();
  }

  /** Asks the model about the files that it has not answered yet. */
  void propose() {
    Draft draft = changes.draft().get();
    askedAbout = draft.unlabelled();
    cancel();
    failure.set(Optional.empty());
    DatasetView dataset = changes.versions().get().orElseThrow().shown();
    KindView kind = KindViews.of(dataset.kind());
    List<Path> files =
        askedAbout.stream()
            .filter(file -> !answered.containsKey(file))
            .map(Path::of)
            .filter(file -> kind.isTable(file, dataset) || !isSaved(draft, Subject.ofFile(file)))
            .toList();
    if (!files.isEmpty()) {
      changes.runId().ifPresent(run -> start(run, dataset, files));
    }
  }

  private void start(String runId, DatasetView dataset, List<Path> files) {
    Map<String, Proposer.Content> into = answered;
    RunningTask task =
        context.start(
            BackgroundTask.of(
                    context.texts().get("change.proposing"),
                    progress -> {
                      new Proposer(
                              context.connection().client().models(),
                              runId,
                              dataset,
                              context.texts())
                          .answer(
                              files,
                              progress,
                              (file, content) -> into.put(file.toString(), content));
                      return files;
                    })
                .onSuccess(done -> {})
                .onFailure(cause -> failure.set(Optional.of(cause))));
    proposing.set(Optional.of(task));
    task.onEnd(() -> ended(task));
  }

  private void ended(RunningTask task) {
    if (proposing.get().equals(Optional.of(task))) {
      proposing.set(Optional.empty());
      takeLabelledRows();
      update();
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

  /** The items that are answered by then are offered. */
  void cancel() {
    proposing.get().ifPresent(RunningTask::cancel);
  }

  List<NewItem> undecided() {
    return items.get().stream()
        .filter(item -> changes.draft().get().on(item.subject()).isEmpty())
        .toList();
  }

  void labelTheRest(String label) {
    List<Decision> all =
        undecided().stream()
            .filter(item -> item.answer() == null || item.answer().error() == null)
            .map(item -> Decision.label(item.subject(), label))
            .toList();
    changes.change(draft -> draft.with(all));
  }

  /** Takes all new items out of the draft. */
  void clear() {
    changes.change(
        draft ->
            draft
                .without(
                    draft.decisions().values().stream()
                        .map(Decision::subject)
                        .filter(item -> !item.stored())
                        .map(Subject::key)
                        .toList())
                .withUnlabelled(List.of()));
  }
}
