package io.trainyard.desktop.page.change;

import io.trainyard.client.AddedFile;
import io.trainyard.client.Additions;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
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

/**
 * The items that the user is adding to a dataset, with the labels that the model proposes. Use it
 * on the JavaFX thread.
 */
final class NewItemsViewModel {
  /** Nobody labels more in one go, and the next model orders the rest better. */
  private static final int MAX_PROPOSALS = 1000;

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
  private List<NewItem> proposals = List.of();
  private @Nullable List<String> proposalsOf;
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
                proposalsOf = null;
                cancel();
                proposing.set(Optional.empty());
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
            changes.change(draft -> with(draft, files));
            update();
          }
        });
  }

  private Draft with(Draft draft, List<AddedFile> files) {
    List<Decision> labelled = new ArrayList<>();
    Set<Subject> again = new HashSet<>();
    List<String> unlabelled = new ArrayList<>(draft.unlabelled());
    for (AddedFile file : files) {
      Subject subject = Subject.ofFile(file.path());
      String label = file.label();
      if (label != null && !changes.labels().numbers()) {
        labelled.add(Decision.label(subject, draft.nameOf(label)));
      } else if (changes.runId().isEmpty() && isTable(file.path())) {
        // Without a model, only saving reads a table.
        labelled.add(Decision.label(subject, null));
      } else {
        unlabelled.add(file.path().toAbsolutePath().toString());
        again.add(subject);
      }
    }
    // Another file may have the name of one that was saved.
    again.forEach(file -> answered.remove(Objects.requireNonNull(file.file())));
    askedAbout = List.of();
    proposalsOf = null;
    return draft
        .only(one -> one.action() != Decision.Action.SAVED || !again.contains(one.subject()))
        .with(labelled)
        .withUnlabelled(unlabelled);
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
    if (shown && !draft.unlabelled().equals(proposalsOf)) {
      proposalsOf = draft.unlabelled();
      proposals = proposals(draft).limit(MAX_PROPOSALS).toList();
    }
    Stream<NewItem> proposed = proposing.get().isPresent() ? Stream.empty() : proposals.stream();
    List<NewItem> next = shown ? Stream.concat(proposed, labelled).toList() : List.of();
    if (!next.equals(items.get())) {
      items.set(next);
    }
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
            .filter(one -> !isTable(one))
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
        .filter(file -> changes.versions().get().isPresent() && changes.runId().isPresent())
        .filter(file -> !answered.containsKey(file))
        .map(Path::of)
        .filter(file -> isTable(file) || !isSaved(draft, Subject.ofFile(file)))
        .toList();
  }

  private static boolean isSaved(Draft draft, Subject item) {
    return draft.on(item).filter(one -> one.action() == Decision.Action.SAVED).isPresent();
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
      proposalsOf = null;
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
    changes.change(draft -> draft.only(one -> one.subject().stored()).withUnlabelled(List.of()));
  }
}
