package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.ComputerView;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.CodeLine;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.shared.script.ScriptPermissionDialog;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.join.Inviter;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.OpenInvitation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2OutlinedAL;

/** The computers of the cluster, and the buttons that add one, join and leave. */
final class ComputersCard extends TitledCard {
  private static final int MAX_FULL_TILES = 6;

  private final PageContext context;
  private final Translations texts;
  private final LocalComputer local;
  private final ComputerActions actions;
  private final Consumer<String> showLoad;
  private final FlowPane tiles = new FlowPane(12, 12);
  private final Map<String, ComputerTile> byName = new HashMap<>();
  private final InvitationBox invitation;
  private final VBox openRows = new VBox(6);
  private final Label hint = LabelFactory.optional("muted");
  private final Button add;
  private final Button invite;
  private final Button allow;
  private final Button join;
  private final Button leave;
  private final Button stopSharing;
  private List<OpenInvitation> open = List.of();
  private int polls;
  private boolean listsInvitations;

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
    Nodes.showWhile(openRows, Bindings.isNotEmpty(openRows.getChildren()));
    allow =
        Buttons.withId(
            "allow-scripts",
            texts.get("script.allow.open"),
            () ->
                ScriptPermissionDialog.show(
                    context, getScene().getWindow(), /* proposeOwn= */ false, this::poll));
    Node elsewhere = new CodeLine(texts, "trainyard scripts allow NAME");
    Nodes.showWhile(elsewhere, allow.visibleProperty().not());
    HBox allowing =
        LabelFactory.line(
            10,
            LabelFactory.wrapped(texts.get("computers.scripts.hint"), "caption"),
            allow,
            elsewhere);
    Nodes.showWhile(allowing, tiles.managedProperty().or(allow.visibleProperty()));
    getChildren().addAll(invitation, openRows, tiles, hint, allowing);
    setMinHeight(USE_PREF_SIZE);
    showButtons();
  }

  void showButtons() {
    boolean here = context.usesLocalCluster();
    boolean joined = here && local.topology().isJoined();
    boolean shared = here && !joined && local.isShared();
    Nodes.setShown(add, actions.hosts());
    Nodes.setShown(invite, actions.hosts());
    Nodes.setShown(allow, here);
    Nodes.setShown(join, here && !joined && !shared);
    Nodes.setShown(leave, joined || context.usesRemoteCluster());
    Nodes.setShown(stopSharing, shared || actions.sharesContainers());
    hint.setText(
        here && !joined && !shared && byName.size() < 2 && !invitation.isVisible()
            ? texts.get("computers.hint")
            : "");
    if (!context.isConnected()) {
      show(new Listed(List.of(), Optional.empty()));
      open = List.of();
      openRows.getChildren().clear();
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
      // In containers, each question starts Docker's program.
      if (polls++ % 5 == 0 || !actions.sharesContainers()) {
        pollInvitations();
      }
    }
  }

  /** One at a time, because the answer waits for a gateway that is starting. */
  private void pollInvitations() {
    if (actions.hosts() && !listsInvitations) {
      listsInvitations = true;
      Inviter inviter = actions.inviter();
      var list = BackgroundTask.unlisted("invitations", progress -> inviter.invitations());
      context
          .start(list.onSuccess(this::showOpen).orLog("The gateway lists no invitations"))
          .onEnd(() -> listsInvitations = false);
    }
  }

  /** The text of an invitation stays until that is used up, revoked or expired. */
  private void showOpen(List<OpenInvitation> now) {
    if (open.stream().anyMatch(invitation::shows) && now.stream().noneMatch(invitation::shows)) {
      invitation.hide();
    }
    if (!now.equals(open)) {
      open = now;
      // The newest is first, below its text.
      openRows.getChildren().clear();
      now.forEach(one -> openRows.getChildren().add(0, row(one)));
    }
  }

  private Node row(OpenInvitation one) {
    String title = texts.get("computers.open", one.person() == null ? one.id() : one.person());
    String until = texts.formats().dayAndTime(one.until());
    String state = texts.get("computers.open.state", one.placesLeft(), one.places(), until);
    Runnable revoke = () -> actions.revoke(one.id(), this::pollInvitations);
    Button button = Buttons.small(texts.get("computers.revoke"), revoke);
    Label name = LabelFactory.strong(title);
    name.setMinWidth(160);
    return LabelFactory.line(12, name, LabelFactory.muted(state), LabelFactory.spacer(), button);
  }

  /** Tiles stay in place, so that they keep the focus and an open menu. */
  private void show(Listed listed) {
    List<String> names = listed.computers().stream().map(ComputerView::name).toList();
    byName.keySet().retainAll(names);
    for (ComputerView computer : listed.computers()) {
      boolean own =
          context.usesLocalCluster()
              && listed.guestName().map(computer.name()::equals).orElse(computer.hasMaster());
      byName
          .computeIfAbsent(
              computer.name(),
              name -> new ComputerTile(texts, name, actions, () -> showLoad.accept(name)))
          .show(computer, own, names.size() > MAX_FULL_TILES, context.snapshot());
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

    boolean shows(OpenInvitation open) {
      return isVisible() && Invitation.parse(text.getText()).id().equals(open.id());
    }

    void hide() {
      Nodes.setShown(this, false);
    }
  }
}
