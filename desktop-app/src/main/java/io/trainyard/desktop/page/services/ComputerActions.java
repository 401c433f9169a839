package io.trainyard.desktop.page.services;

import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.launch.ThreadLimit;
import io.trainyard.localcluster.sharing.Invitation;
import java.util.function.Consumer;
import javafx.scene.Node;

/**
 * What the user can do with this computer's part in a cluster. For the JavaFX thread.
 *
 * @param over the node over which questions appear
 * @param invited receives a new invitation
 */
record ComputerActions(
    PageContext context, LocalClusterControl control, Node over, Consumer<Invitation> invited) {
  /** Shares nothing before the user has read what a guest can do. */
  void add() {
    String title = texts().get("computers.add.title");
    if (SystemRequirements.isWindows()) {
      context.inform(title, texts().get("services.toCluster.elsewhere"));
      return;
    }
    boolean moves = local().topology().isEmbedded();
    String text =
        texts().get("computers.add.trust")
            + (moves ? "\n\n" + texts().get("computers.add.moves") : "");
    if (!ConfirmationDialogs.ask(over, texts(), title, text, texts().get("computers.add.yes"))) {
      return;
    }
    if (context.isConnected() && !moves) {
      invite();
    } else {
      context
          .navigation()
          .changeLocal(new LocalChange(title, progress -> local().asCluster(), this::invite));
    }
  }

  private void invite() {
    context.run(texts().get("computers.add.title"), progress -> local().invite(), invited);
  }

  void stopSharing(Runnable then) {
    change("computers.stopSharing", progress -> local().stopSharing(), then);
  }

  void leave() {
    change("computers.leave", progress -> local().leave(), () -> {});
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

  private Translations texts() {
    return context.texts();
  }

  private LocalComputer local() {
    return control.computer();
  }
}
