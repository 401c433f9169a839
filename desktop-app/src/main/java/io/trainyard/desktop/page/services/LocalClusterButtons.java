package io.trainyard.desktop.page.services;

import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/** Buttons that stop the local cluster and add or remove workers. */
final class LocalClusterButtons {
  private final PageContext context;
  private final Translations texts;
  private final LocalClusterControl localCluster;
  private final Runnable onChange;
  private final Button useThisComputer;
  private final Button stop;
  private final MenuButton workers = new MenuButton();
  private @Nullable LocalClusterStatus status;

  /** {@code onChange} is called after each successful action. */
  LocalClusterButtons(PageContext context, LocalClusterControl localCluster, Runnable onChange) {
    this.context = context;
    this.texts = context.texts();
    this.localCluster = localCluster;
    this.onChange = onChange;
    useThisComputer =
        Buttons.of(texts.get("shell.unanswered.here"), () -> context.useCluster(null));
    stop = Buttons.of(Material2MZ.STOP, texts.get("services.stop"), this::stop);
    stop.setId("stop-services");
    workers.setText(texts.get("services.workers"));
    workers.setGraphic(new FontIcon(Material2MZ.MEMORY));
    workers.setId("workers");
    workers.setMinWidth(MenuButton.USE_PREF_SIZE);
    Buttons.fillOnShowing(workers, this::workerItems);
  }

  List<Node> nodes() {
    return List.of(workers, stop, useThisComputer);
  }

  /** Shows the buttons that apply. The status is null while the local cluster is stopped. */
  void show(@Nullable LocalClusterStatus now, boolean silentElsewhere) {
    status = now;
    Nodes.setShown(useThisComputer, silentElsewhere);
    Nodes.setShown(stop, now != null);
    Nodes.setShown(workers, now != null);
    boolean stopping = now != null && !now.phase().isAlive();
    stop.setDisable(stopping);
    workers.setDisable(stopping);
  }

  private List<MenuItem> workerItems() {
    String add = texts.get("services.addWorker");
    if (status != null && status.isEmbedded()) {
      return List.of(
          Buttons.menuItem(add, () -> context.inform(add, texts.get("services.oneWorker"))));
    }
    List<MenuItem> items = new ArrayList<>(List.of(item(add, localCluster::addWorker)));
    List<ServiceStatus> all =
        status == null
            ? List.of()
            : status.services().stream().filter(s -> s.kind() == ServiceKind.WORKER).toList();
    if (all.size() > 1) {
      for (ServiceStatus worker : all) {
        String title = texts.get("services.removeWorker", worker.name());
        items.add(item(title, () -> localCluster.removeWorker(worker.name())));
      }
    }
    return items;
  }

  private MenuItem item(String title, BlockingWork.Command call) {
    return Buttons.menuItem(title, () -> context.perform(title, call, this::changed));
  }

  private void changed() {
    context.connection().refresh();
    onChange.run();
  }

  static String stopWarning(Translations texts, @Nullable LocalClusterStatus status) {
    return status != null && LocalClusterControl.isJoined(status)
        ? texts.get("services.stopSureJoined")
        : texts.get("services.stopSure");
  }

  private void stop() {
    String title = texts.get("services.stop");
    if (ConfirmationDialogs.ask(stop, texts, title, stopWarning(texts, status), title)) {
      context.perform(title, localCluster::stop, this::changed);
    }
  }
}
