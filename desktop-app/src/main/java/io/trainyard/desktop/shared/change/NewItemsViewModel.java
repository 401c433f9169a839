package io.trainyard.desktop.shared.change;

import io.trainyard.client.AddedFile;
import io.trainyard.client.Additions;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.all.KindViews;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The items that the user is adding to a dataset, with the labels that the model proposes. */
final class NewItemsViewModel {
  private final DatasetChanges changes;
  private final PageContext context;
  private final ReadOnlyObjectWrapper<List<NewItem>> items = new ReadOnlyObjectWrapper<>(List.of());
  private final ProposedLabels proposals;
  private boolean active;

  NewItemsViewModel(DatasetChanges changes) {
    this.changes = changes;
    this.context = changes.context();
    this.proposals = new ProposedLabels(changes, this::update);
    changes.draft().addListener((o, before, now) -> update());
    changes.versions().addListener((o, before, now) -> update());
  }

  /** The most useful first, and those that came with labels last. */
  ReadOnlyObjectProperty<List<NewItem>> items() {
    return items.getReadOnlyProperty();
  }

  ProposedLabels proposals() {
    return proposals;
  }

  /** Proposals can take minutes, so the model is only asked while the user looks at them. */
  void setActive(boolean now) {
    active = now;
    update();
  }

  void add(List<Path> given) {
    if (changes.kind().hasBoxes()) {
      // Only the master reads the export of a labelling tool, so it stays whole.
      var exports = given.stream().map(path -> Decision.label(Subject.ofFile(path), null)).toList();
      changes.change(draft -> draft.with(exports));
      return;
    }
    DatasetView dataset = changes.versions().get().orElseThrow().shown();
    List<String> names = changes.labels().names(changes.draft().get());
    List<String> known = Stream.concat(names.stream(), dataset.labels().stream()).toList();
    Consumer<UnaryOperator<Draft>> change = changes.changeLater();
    Runnable update = changes.selection().guardAction(this::update);
    boolean model = changes.runId().isPresent();
    context.run(
        context.texts().get("change.adding", dataset.name()),
        progress -> Additions.of(given, known),
        files -> {
          change.accept(draft -> with(draft, files, dataset, model));
          update.run();
        });
  }

  private Draft with(Draft draft, List<AddedFile> files, DatasetView dataset, boolean model) {
    List<Decision> labelled = new ArrayList<>();
    Set<Subject> again = new HashSet<>();
    List<String> unlabelled = new ArrayList<>(draft.unlabelled());
    for (AddedFile file : files) {
      Subject subject = Subject.ofFile(file.path());
      String label = file.label();
      if (label != null && !LabelSet.of(dataset).numbers()) {
        labelled.add(Decision.label(subject, draft.nameOf(label)));
      } else if (!model && KindViews.of(dataset.kind()).isTable(file.path(), dataset)) {
        // Without a model, only saving reads a table.
        labelled.add(Decision.label(subject, null));
      } else {
        unlabelled.add(file.path().toAbsolutePath().toString());
        again.add(subject);
      }
    }
    // Another file may have the name of one that was saved.
    if (changes.shows(dataset)) {
      proposals.forget(again);
    }
    return draft
        .only(decision ->
            decision.action() != Decision.Action.SAVED || !again.contains(decision.subject()))
        .with(labelled)
        .withUnlabelled(unlabelled);
  }

  private void update() {
    Draft draft = changes.draft().get();
    boolean shown = changes.versions().get().isPresent();
    if (active && changes.takesItems()) {
      proposals.askAboutNewFiles();
    }
    Set<String> unlabelled = Set.copyOf(draft.unlabelled());
    Stream<NewItem> labelled =
        draft.decisions().values().stream()
            .map(Decision::subject)
            .filter(item -> !item.stored())
            .filter(item -> item.file() == null || !unlabelled.contains(item.file()))
            .map(NewItem::of);
    List<NewItem> next =
        shown ? Stream.concat(proposals.items().stream(), labelled).toList() : List.of();
    if (!next.equals(items.get())) {
      items.set(next);
    }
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
        draft -> draft.only(decision -> decision.subject().stored()).withUnlabelled(List.of()));
  }
}
