package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.ClusterAddress;
import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Replaces a page until the cluster answers, because an empty list would be wrong. The user can
 * select another cluster here, in case this one was stopped for good.
 */
final class ClusterNotAnsweringPanel {
  private final PageContext context;
  private final Translations texts;
  private final Label title = LabelFactory.of("", "empty-title");
  private final Label hint;
  private final ProgressIndicator waiting = new ProgressIndicator();
  private final Button here;
  private final Button docker;
  private final Button leave;
  private final VBox node = new VBox(10);

  ClusterNotAnsweringPanel(PageContext context, LocalComputer local, Runnable startContainers) {
    this.context = context;
    texts = context.texts();
    waiting.setMaxSize(28, 28);
    waiting.setAccessibleText(texts.get("shell.connecting"));
    here =
        Buttons.withId(
            "use-this-computer",
            texts.get("shell.unanswered.here"),
            () -> context.useCluster(null));

    docker = Buttons.withId("start-docker-again", texts.get("welcome.docker"), startContainers);
    String leaving = texts.get("people.leave.now");
    LocalChange change = new LocalChange(leaving, progress -> local.leave(), () -> {});
    leave = Buttons.withId("leave-now", leaving, () -> context.navigation().changeLocal(change));
    Nodes.collapseIfHidden(here, docker, leave);
    HBox buttons =
        new HBox(8, leave, docker, here, button(PageName.SERVICES), button(PageName.SETTINGS));
    buttons.setAlignment(Pos.CENTER);
    hint = LabelFactory.wrapped("", "empty-hint");
    hint.setMaxWidth(460);
    node.getChildren().addAll(waiting, title, hint, buttons);
    node.getStyleClass().addAll("page", "unanswered");
  }

  private Node button(PageName page) {
    return Buttons.of(texts.get(page.titleKey()), () -> context.navigation().open(page));
  }

  Node node(ConnectionState state) {
    String chosen = context.preferences().get().cluster();
    here.setVisible(chosen != null);
    docker.setVisible(ComposeControl.NAME.equals(chosen));
    boolean refused = state instanceof ConnectionState.Refused;
    waiting.setVisible(!refused && !(state instanceof ConnectionState.OtherVersion));
    boolean removed =
        refused && context.connection().address().filter(ClusterAddress::isPersonal).isPresent();
    leave.setVisible(removed && chosen == null);
    if (removed) {
      title.setText(texts.get("people.removed.title"));
      hint.setText(texts.get("people.removed.means"));
    } else if (refused) {
      title.setText(texts.get("shell.unanswered.refused"));
      hint.setText(texts.get("shell.unanswered.refusedHint"));
    } else if (state instanceof ConnectionState.OtherVersion other) {
      title.setText(texts.get("shell.unanswered.otherVersion"));
      hint.setText(FailureMessage.happened(texts, other.problem()));
    } else if (state instanceof ConnectionState.Stopping) {
      title.setText(texts.get("shell.unanswered.stopping"));
      hint.setText(texts.get("shell.unanswered.stoppingHint"));
    } else {
      String cluster =
          state instanceof ConnectionState.Connecting connecting ? connecting.cluster() : "";
      title.setText(
          context.usesLocalCluster()
              ? texts.get("shell.unanswered.local")
              : texts.get("shell.unanswered.title", cluster));
      hint.setText(texts.get("shell.unanswered.hint"));
    }
    return node;
  }
}
