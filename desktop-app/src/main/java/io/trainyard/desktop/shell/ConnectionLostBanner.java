package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.ClusterAddress;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** A warning above a page that its data is old, and how old. */
record ConnectionLostBanner(PageContext context, LocalComputer local) {
  private static final Insets AROUND = new Insets(12, 24, 0, 24);

  List<Node> nodes(ConnectionState state) {
    Translations texts = context.texts();
    if (state instanceof ConnectionState.Lost lost) {
      String age = texts.formats().ago(lost.since(), context.clock().instant());
      if (context.usesLocalCluster() && local.topology().isJoined()) {
        return box(
            StatusTone.WARNING,
            texts.get("shell.lost.title", texts.get("computers.lost.host"), age),
            texts.get("computers.lost.means"));
      }
      return box(
          StatusTone.WARNING,
          texts.get("shell.lost.title", subject(lost.cluster()), age),
          texts.get("shell.lost.means"));
    } else if (state instanceof ConnectionState.Refused refused) {
      String key =
          context.connection().address().filter(ClusterAddress::isPersonal).isPresent()
              ? "people.removed"
              : "shell.refused";
      return box(
          StatusTone.DANGER,
          texts.get(key + ".title", subject(refused.cluster())),
          texts.get(key + ".means"));
    }
    return List.of();
  }

  private static List<Node> box(StatusTone tone, String title, String text) {
    ProblemBox box = new ProblemBox(tone, title, text);
    VBox.setMargin(box, AROUND);
    return List.of(box);
  }

  private String subject(String cluster) {
    return context.usesLocalCluster() ? context.texts().get("shell.localCluster") : cluster;
  }
}
