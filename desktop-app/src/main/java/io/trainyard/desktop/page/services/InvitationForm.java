package io.trainyard.desktop.page.services;

import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.sharing.InvitationLimits;
import java.util.stream.IntStream;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Says what a lending computer can do, and asks for the limits of its invitation. */
final class InvitationForm extends VBox {
  private final ComboBox<Integer> computers = new ComboBox<>();
  private final ComboBox<Integer> hours = new ComboBox<>();

  InvitationForm(Translations texts, String note) {
    super(14);
    IntStream.rangeClosed(1, InvitationLimits.MAX_COMPUTERS).forEach(computers.getItems()::add);
    computers.setValue(InvitationLimits.DEFAULT.computers());
    hours.getItems().addAll(1, 2, 4, 8, 24, 3 * 24, 7 * 24);
    hours.setConverter(new ChoiceNames<>(n -> texts.get("computers.add.hours", n, n / 24)));
    hours.setValue(InvitationLimits.DEFAULT.minutes() / 60);
    var title = LabelFactory.wrapped(texts.get("computers.add.warning"), "note-title");
    var trust = new VBox(title, LabelFactory.wrapped(texts.get("computers.add.trust")));
    trust.getStyleClass().addAll("note-box", "warning");
    var number = new FormField("invited-computers", texts.get("computers.add.number"), computers);
    var time = new FormField("invited-hours", texts.get("computers.add.valid"), hours);
    getChildren().addAll(trust, new HBox(24, number, time), LabelFactory.wrapped(note, "muted"));
    Nodes.fixWidth(this, 560);
  }

  InvitationLimits limits() {
    return new InvitationLimits(computers.getValue(), hours.getValue() * 60);
  }
}
