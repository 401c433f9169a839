package io.trainyard.desktop.page.services;

import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.join.Inviter;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.InvitationLimits;
import java.util.List;
import java.util.function.BiConsumer;
import javafx.scene.Node;
import javafx.scene.control.Alert;

/**
 * What the user can do with this computer's part in a cluster. For the JavaFX thread.
 *
 * @param over the node over which questions appear
 * @param invited receives a new invitation, and the key of the text that says what it allows
 */
record ComputerActions(
    PageContext context,
    LocalClusterControl control,
    Node over,
    BiConsumer<Invitation, String> invited) {
  /** Whether the window shows a cluster whose gateway runs, or would run, on this computer. */
  boolean hosts() {
    return inContainers() || (context.usesLocalCluster() && !local().topology().isJoined());
  }

  private boolean inContainers() {
    return ComposeControl.NAME.equals(context.preferences().get().cluster());
  }

  private boolean canTakeCores() {
    return inContainers() || !SystemRequirements.isWindows();
  }

  private boolean movesForCores() {
    return !inContainers() && local().topology().isEmbedded();
  }

  private String lending(String key) {
    String moves = movesForCores() ? "\n\n" + texts().get("computers.add.moves") : "";
    return canTakeCores() ? texts().get(key) + moves : texts().get("people.lends.windows");
  }

  /** Shares nothing before the user has read what a guest can do. */
  void add() {
    String title = texts().get("computers.add.title");
    String text = lending("computers.add.one");
    String yes = texts().get("computers.add.yes");
    if (!canTakeCores()) {
      context.inform(title, text);
      return;
    }
    InvitationForm form = new InvitationForm(texts(), text);
    Alert question = ConfirmationDialogs.question(texts(), title, "", yes);
    question.getDialogPane().setContent(form);
    if (ConfirmationDialogs.isConfirmed(over, question)) {
      InvitationLimits limits = form.limits();
      invite(title, true, progress -> inviter().invite(limits), "computers.invitation.host");
    }
  }

  void revoke(String invitationId, Runnable then) {
    String title = texts().get("computers.revoke.title");
    String text = texts().get("computers.revoke.sure");
    if (ConfirmationDialogs.ask(over, texts(), title, text, title)) {
      context.perform(title, () -> inviter().revoke(invitationId), then);
    }
  }

  void invitePerson() {
    String title = texts().get("people.invite").replace("…", "");
    Person usual = new Person("", Role.MEMBER, Person.DEFAULT_MAX_BYTES, null, List.of());
    new PersonDialog(texts(), usual)
        .withLending(canTakeCores(), lending("people.lends.trust"))
        .show(over, title, texts().get("computers.add.yes"), who -> inviteUnlessKnown(title, who));
  }

  /**
   * A further invitation must not change a role by accident, nor give a namesake another's work.
   */
  private void inviteUnlessKnown(String title, PersonDialog.Answer who) {
    ClusterApi api = context.isConnected() ? context.clusterApi() : null;
    context.run(
        title,
        progress -> api == null ? List.<Person>of() : api.people(),
        people -> {
          if (people.stream().noneMatch(known -> known.name().equals(who.name()))) {
            invite(title, who);
          } else if (ConfirmationDialogs.ask(
              over, texts(), title, texts().get("people.known", who.name()), title)) {
            invite(
                title,
                new PersonDialog.Answer(who.name(), new PersonRequest(null, null), who.lends()));
          }
        });
  }

  private void invite(String title, PersonDialog.Answer who) {
    boolean lends = who.lends();
    String key = lends ? "people.invitation.lends" : "people.invitation";
    invite(title, lends, progress -> inviter().invite(who.name(), who.request(), lends), key);
  }

  /** Starts Trainyard, or moves the data into a cluster, if the invitation needs that. */
  private void invite(String title, boolean lends, BlockingWork<Invitation> work, String key) {
    Runnable invite = () -> context.run(title, work, made -> invited.accept(made, key));
    if (inContainers() || (context.isConnected() && !(lends && movesForCores()))) {
      invite.run();
    } else {
      LocalChange.Work start = progress -> lends ? local().asCluster() : local().asItIs();
      context.navigation().changeLocal(new LocalChange(title, start, invite));
    }
  }

  void remove(String computer) {
    String title = texts().get("people.remove.title", computer);
    String text = texts().get("computers.remove.sure");
    if (ConfirmationDialogs.ask(over, texts(), title, text, title)) {
      context.perform(title, () -> inviter().removeComputer(computer), () -> {});
    }
  }

  boolean sharesContainers() {
    return inContainers() && local().sharesContainers();
  }

  void stopSharing(Runnable then) {
    String title = texts().get("computers.stopSharing").replace("…", "");
    if (!inContainers()) {
      change("computers.stopSharing", progress -> local().stopSharing(), then);
    } else if (ConfirmationDialogs.ask(
        over, texts(), title, texts().get("people.unshareContainers"), title)) {
      context.perform(title, () -> local().containers().end(/* newSecrets= */ false), then);
    }
  }

  void leave() {
    String key = local().isRemote() ? "people.leave" : "computers.leave";
    change(key, progress -> local().leave(), () -> {});
  }

  void limit(int cores) {
    change("computers.limit", progress -> local().limit(new ThreadLimit(cores)), () -> {});
  }

  /** Its workers hand their runs over, so there is nothing to confirm. */
  void pause() {
    context.perform(texts().get("computers.pause"), control::stop, context.connection()::refresh);
  }

  private void change(String key, LocalChange.Work work, Runnable then) {
    String title = texts().get(key).replace("…", "");
    if (ConfirmationDialogs.ask(over, texts(), title, texts().get(key + ".sure"), title)) {
      context.navigation().changeLocal(new LocalChange(title, work, then));
    }
  }

  Inviter inviter() {
    return local().inviter(inContainers());
  }

  private Translations texts() {
    return context.texts();
  }

  private LocalComputer local() {
    return control.computer();
  }
}
