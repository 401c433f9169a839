package io.trainyard.desktop.page.services;

import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** The invited people, whom an admin can change and remove. It is hidden while there are none. */
final class PeopleCard extends TitledCard {
  private final PageContext context;
  private final Translations texts;
  private final ClusterApi api;
  private final Runnable onRemoval;
  private final GridPane grid = new GridPane(24, 6);
  private List<Object> drawn = List.of();

  PeopleCard(PageContext context, Runnable onRemoval) {
    super(context.texts().get("people.title"));
    this.context = context;
    this.texts = context.texts();
    this.api = context.clusterApi();
    this.onRemoval = onRemoval;
    getChildren().add(grid);
    setMinHeight(USE_PREF_SIZE);
    Nodes.showWhile(this, Bindings.isNotEmpty(grid.getChildren()));
  }

  void poll() {
    context.start(
        BackgroundTask.unlisted(texts.get("people.title"), progress -> api.people())
            .onSuccess(this::show)
            .orLog("The master lists no people"));
  }

  private void show(List<Person> people) {
    Person me = context.snapshot().me();
    if (!drawn.equals(List.of(people, me))) {
      drawn = List.of(people, me);
      String role = texts.of("people.may.", me.role());
      note().setText(texts.get("people.you", me.name(), role));
      grid.getChildren().clear();
      people.forEach(person -> addRow(person, me.role() == Role.ADMIN));
    }
  }

  private void addRow(Person person, boolean manages) {
    String used = texts.formats().bytes(Objects.requireNonNullElse(person.usedBytes(), 0L));
    Long limit = person.role() == Role.MEMBER ? person.maxBytes() : null;
    String lent =
        person.tokens().stream()
            .flatMap(token -> Stream.ofNullable(token.computer()))
            .collect(Collectors.joining(", "));
    String of = limit == null ? "" : texts.formats().bytes(limit);
    Label facts =
        LabelFactory.muted(
            texts.get(limit == null ? "people.used" : "people.usedOf", used, of)
                + (lent.isEmpty() ? "" : " · " + texts.get("people.computer", lent)));
    GridPane.setHgrow(facts, Priority.ALWAYS);
    int row = grid.getRowCount();
    grid.addRow(
        row,
        LabelFactory.strong(person.name()),
        new Label(texts.of("people.role.", person.role())),
        facts);
    if (manages) {
      Button change = Buttons.small(texts.get("people.change"), () -> change(person));
      Button remove = Buttons.small(texts.get("people.remove"), () -> remove(person.name()));
      grid.addRow(row, LabelFactory.line(8, change, remove));
    }
  }

  private void change(Person person) {
    String title = texts.get("people.change.title", person.name());
    Consumer<PersonDialog.Answer> set =
        answer ->
            context.perform(
                title, () -> api.setPerson(answer.name(), answer.request()), this::poll);
    new PersonDialog(texts, person).show(this, title, texts.get("runs.apply"), set);
  }

  private void remove(String name) {
    String title = texts.get("people.remove.title", name);
    if (ConfirmationDialogs.ask(this, texts, title, texts.get("people.remove.sure"), title)) {
      onRemoval.run();
      context.perform(title, () -> api.removePerson(name), this::poll);
    }
  }
}
