package io.trainyard.desktop.page.services;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Alert;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Asks for the name, the role and the storage limit of a person. For one use. */
final class PersonDialog {
  private static final double WIDTH = 560;
  private static final double GIGABYTE = 1e9;

  private final Translations texts;
  private final TextField name = new TextField();
  private final TextField limit = new TextField();
  private final ToggleGroup roles = new ToggleGroup();
  private final CheckBox lends = new CheckBox();
  private final Label problem = LabelFactory.optional("danger-text");
  private final VBox content = new VBox(12);

  record Answer(String name, PersonRequest request, boolean lends) {}

  /** Starts with the values of a person, whose name is empty if they are new. */
  PersonDialog(Translations texts, Person person) {
    this.texts = texts;
    name.setText(person.name());
    name.setDisable(!person.name().isEmpty());
    limit.setText(
        person.maxBytes() == null ? "" : texts.formats().shortest(person.maxBytes() / GIGABYTE));
    limit.setPromptText(texts.get("people.noLimit"));
    limit
        .disableProperty()
        .bind(roles.selectedToggleProperty().map(role -> role.getUserData() != Role.MEMBER));
    FormField nameField = new FormField("person-name", texts.get("people.name"), name);
    Nodes.fillWidth(nameField);
    FormField limitField = new FormField("person-limit", texts.get("people.limit"), limit);
    content.getChildren().add(new HBox(12, nameField, limitField));
    for (Role role : Role.values()) {
      RadioButton choice = new RadioButton(texts.of("people.may.", role));
      choice.setUserData(role);
      choice.setToggleGroup(roles);
      choice.setSelected(role == person.role());
      content.getChildren().add(choice);
    }
  }

  /** Adds the choice to lend, with what it means, or why it is impossible. */
  PersonDialog withLending(boolean possible, String meaning) {
    lends.setText(texts.get("people.lends"));
    lends.setId("person-lends");
    lends.setDisable(!possible);
    Label reading = LabelFactory.wrapped(texts.get("people.readAll"), "muted");

    Label note = LabelFactory.wrapped(meaning, "muted");
    Nodes.showWhile(note, lends.selectedProperty().or(lends.disableProperty()));
    lends.setOnAction(event -> content.getScene().getWindow().sizeToScene());
    content.getChildren().addAll(reading, lends, note);
    return this;
  }

  void show(Node over, String title, String yes, Consumer<Answer> then) {
    Alert dialog = ConfirmationDialogs.plainQuestion(texts, title, "", yes);
    content.getChildren().add(problem);
    Nodes.fixWidth(content, WIDTH);
    dialog.getDialogPane().setContent(content);
    Node ok = dialog.getDialogPane().lookupButton(dialog.getButtonTypes().get(0));
    ok.addEventFilter(ActionEvent.ACTION, event -> answer().ifPresentOrElse(then, event::consume));
    problem.textProperty().addListener(any -> content.getScene().getWindow().sizeToScene());
    dialog.initOwner(over.getScene().getWindow());
    dialog.show();
    name.requestFocus();
  }

  private Optional<Answer> answer() {
    String typed = limit.isDisabled() ? "" : limit.getText().strip();
    if (!typed.matches("|\\d{1,6}([.,]\\d{1,9})?")) {
      problem.setText(texts.get("people.limit.wrong"));
      return Optional.empty();
    }
    try {
      long bytes = typed.isEmpty() ? 0 : Math.round(LocalFormats.parse(typed) * GIGABYTE);
      Role role = (Role) roles.getSelectedToggle().getUserData();
      PersonRequest request = new PersonRequest(role, limit.isDisabled() ? null : bytes);
      return Optional.of(new Answer(Person.checkName(name.getText()), request, lends.isSelected()));
    } catch (TrainyardException e) {
      problem.setText(FailureMessage.happened(texts, e.problem()));
      return Optional.empty();
    }
  }
}
