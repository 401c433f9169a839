package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.ComputerView;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.sharing.Invitation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** The computers of the cluster, and the buttons that add one, join and leave. */
final class ComputersCard extends TitledCard {
  private final PageContext context;
  private final Translations texts;
  private final LocalComputer local;
  private final ComputerActions actions;
  private final Consumer<String> showLoad;
  private final FlowPane tiles = new FlowPane(12, 12);
  private final Map<String, ComputerTile> byName = new HashMap<>();
  private final InvitationBox invitation;
  private final Label hint = LabelFactory.optional("muted");
  private final Button add;
  private final Button invite;
  private final Button join;
  private final Button leave;
  private final Button stopSharing;

  private record Listed(List<ComputerView> computers, Optional<String> guestName) {}

  /** The listener receives the name of a computer that the user has clicked. */
  ComputersCard(PageContext context, LocalClusterControl control, Consumer<String> showLoad) {
    super(context.texts().get("computers.title"));
    this.context = context;
    this.texts = context.texts();
    this.local = control.computer();
    this.showLoad = showLoad;
    invitation = new InvitationBox(texts);
    actions = new ComputerActions(context, control, this, invitation::show);
    stopSharing =
        Buttons.withId(
            "stop-sharing",
            texts.get("computers.stopSharing"),
            () -> actions.stopSharing(invitation::hide));
    leave = Buttons.withId("leave-cluster", texts.get("computers.leave"), actions::leave);
    join =
        Buttons.withId(
            "join-cluster",
            texts.get("computers.join"),
            () -> new JoinDialog(context, control).show(getScene().getWindow()));
    add = Buttons.withId("add-computer", texts.get("computers.add"), actions::add);
    invite = Buttons.withId("invite-person", texts.get("people.invite"), actions::invitePerson);
    invite.getStyleClass().add("primary");
    withAction(LabelFactory.line(8, stopSharing, leave, join, add, invite));
    tiles.managedProperty().bind(Bindings.isNotEmpty(tiles.getChildren()));
    getChildren().addAll(invitation, tiles, hint);
    setMinHeight(USE_PREF_SIZE);
    showButtons();
  }

  void showButtons() {
    boolean here = context.usesLocalCluster();
    boolean joined = here && local.topology().isJoined();
    boolean shared = here && !joined && local.isShared();
    Nodes.setShown(add, actions.hosts());
    Nodes.setShown(invite, actions.hosts());
    Nodes.setShown(join, here && !joined && !shared);
    Nodes.setShown(leave, joined || context.usesRemoteCluster());
    Nodes.setShown(stopSharing, shared || actions.sharesContainers());
    hint.setText(
        here && !joined && !shared && byName.size() < 2 && !invitation.isVisible()
            ? texts.get("computers.hint")
            : "");
    if (!context.isConnected()) {
      show(new Listed(List.of(), Optional.empty()));
    }
  }

  void hideInvitation() {
    invitation.hide();
  }

  void poll() {
    if (context.isConnected()) {
      context.start(
          BackgroundTask.unlisted(
                  texts.get("computers.title"),
                  progress -> new Listed(context.clusterApi().computers(), local.guestName()))
              .onSuccess(this::show)
              .orLog("The master lists no computers"));
    }
  }

  /** Tiles stay in place, so that they keep the focus and an open menu. */
  private void show(Listed listed) {
    List<String> names = listed.computers().stream().map(ComputerView::name).toList();
    if (!byName.isEmpty() && !byName.keySet().containsAll(names)) {
      invitation.hide();
    }
    byName.keySet().retainAll(names);
    for (ComputerView computer : listed.computers()) {
      boolean own =
          context.usesLocalCluster()
              && listed.guestName().map(computer.name()::equals).orElse(computer.hasMaster());
      byName
          .computeIfAbsent(
              computer.name(),
              name -> new ComputerTile(texts, name, actions, () -> showLoad.accept(name)))
          .show(computer, own, context.snapshot());
    }

    Nodes.setIfChanged(tiles.getChildren(), names.stream().map(byName::get).toList());
  }

  /** The latest invitation, and what to do with it. */
  private static final class InvitationBox extends VBox {
    private final Translations texts;
    private final TextField text = new TextField();
    private final Label network = LabelFactory.wrapped("", "caption");

    InvitationBox(Translations texts) {
      super(8);
      this.texts = texts;
      text.setEditable(false);
      text.setId("invitation");
      text.setAccessibleText(texts.get("computers.invitation"));
      text.getStyleClass().add("mono");
      Nodes.fillWidth(text);
      Button copy =
          Buttons.of(
              Material2OutlinedAL.CONTENT_COPY,
              texts.get("computers.invitation.copy"),
              () -> ClipboardText.copy(text.getText()));
      getChildren()
          .addAll(
              LabelFactory.wrapped(texts.get("computers.invitation.steps"), "medium"),
              LabelFactory.line(8, text, copy),
              network);
      hide();
    }

    void show(Invitation invitation, String meaningKey) {
      text.setText(invitation.text());
      ClipboardText.copy(text.getText());
      String port = Integer.toString(invitation.gateway().port());
      String several =
          invitation.gateway().hosts().size() > 1
              ? " " + texts.get("computers.invitation.addresses")
              : "";
      String meaning = texts.get(meaningKey);
      network.setText(meaning + " " + texts.get("computers.invitation.network", port) + several);
      Nodes.setShown(this, true);
    }

    void hide() {
      Nodes.setShown(this, false);
    }
  }
}
