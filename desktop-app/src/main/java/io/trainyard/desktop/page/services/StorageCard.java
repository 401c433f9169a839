package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.storage.FormerData;
import io.trainyard.localcluster.storage.HomeStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/** What takes the space on this computer, and its backup. */
final class StorageCard extends TitledCard {
  private static final double BAR_WIDTH = 220;
  private static final double SIZE_WIDTH = 80;

  private final PageContext context;
  private final Translations texts;
  private final LocalComputer local;
  private final VBox lines = new VBox(6);
  private final Button free;
  private final Button deleteFormer;
  private boolean askedMaster;

  private record Measured(HomeStorage.Sizes sizes, boolean detailed) {}

  StorageCard(PageContext context, LocalComputer local) {
    super(context.texts().get("computers.storage"));
    this.context = context;
    this.texts = context.texts();
    this.local = local;
    BackupActions backups = new BackupActions(context, local, this);
    free = Buttons.withId("free-space", texts.get("computers.storage.free"), this::free);
    deleteFormer =
        Buttons.withId("delete-former", texts.get("computers.storage.former"), this::deleteFormer);
    deleteFormer.managedProperty().bind(deleteFormer.visibleProperty());
    deleteFormer.setVisible(false);

    getChildren()
        .addAll(
            lines,
            new FlowPane(
                8,
                8,
                Buttons.withId("back-up", texts.get("computers.backup"), backups::backUp),
                Buttons.withId("restore", texts.get("computers.restore"), backups::restore),
                free,
                deleteFormer));
    setMinHeight(USE_PREF_SIZE);
  }

  /** Whether the master has come or gone since the last poll. */
  boolean isOutdated() {
    return askedMaster != hasMaster();
  }

  void poll() {
    boolean asks = hasMaster();
    askedMaster = asks;
    context.start(
        BackgroundTask.unlisted(
                texts.get("computers.storage"), progress -> measure(asks, ClusterApi::storage))
            .onSuccess(this::show)
            .onFailure(failure -> note().setText(FailureMessage.of(texts, failure).happened())));
  }

  /** Whether this computer's master answers. That of a joined cluster measures another disk. */
  private boolean hasMaster() {
    return context.isConnected() && !local.topology().isJoined();
  }

  /** Blocks. Only the master can tell how the space of the databases is divided. */
  private Measured measure(boolean asksMaster, Function<ClusterApi, StorageReport> call)
      throws IOException {
    return new Measured(
        storage().measure(asksMaster ? call.apply(context.clusterApi()) : null), asksMaster);
  }

  private HomeStorage storage() {
    return new HomeStorage(local.home());
  }

  private void show(Measured now) {
    long total = now.sizes().total();
    long freeable = now.sizes().freeable();
    note()
        .setText(
            texts.get(
                "computers.storage.total", texts.formats().bytes(total), local.home().folder()));
    lines
        .getChildren()
        .setAll(
            now.sizes().parts().entrySet().stream()
                .map(part ->
                    line(
                        part.getKey() == HomeStorage.Part.DATABASES && !now.detailed()
                            ? "ALL_DATA"
                            : part.getKey().name(),
                        part.getValue(),
                        total))
                .toList());
    deleteFormer.setVisible(now.sizes().former() > 0);
    free.setDisable(freeable == 0);
    free.setText(
        freeable == 0
            ? texts.get("computers.storage.free")
            : texts.get("computers.storage.freeBytes", texts.formats().bytes(freeable)));
  }

  private Node line(String part, long bytes, long total) {
    ProgressMeter bar = new ProgressMeter();
    bar.show((double) bytes / total);
    Nodes.fixWidth(bar, BAR_WIDTH);
    Label size = new Label(texts.formats().bytes(bytes));
    size.setAlignment(Pos.CENTER_RIGHT);
    Nodes.fixWidth(size, SIZE_WIDTH);
    Label name = new Label(texts.sentences().get("space." + part));
    bar.setAccessibleText(name.getText());
    return LabelFactory.line(12, bar, size, name);
  }

  private void deleteFormer() {
    String title = deleteFormer.getText().replace("…", "");
    FormerData former = new FormerData(local.home());
    context.run(title, progress -> former.folders(), folders -> delete(title, former, folders));
  }

  private void delete(String title, FormerData former, List<Path> folders) {
    String names =
        folders.stream().map(folder -> "\n" + folder.getFileName()).collect(Collectors.joining());
    String text = texts.get("computers.storage.former.sure") + "\n" + names;
    if (ConfirmationDialogs.ask(this, texts, title, text, title)) {
      context.perform(title, () -> former.delete(folders), this::poll);
    }
  }

  private void free() {
    String title = free.getText().replace("…", "");
    boolean asks = hasMaster();
    if (ConfirmationDialogs.ask(this, texts, title, texts.get("computers.storage.sure"), title)) {
      context.run(
          title,
          progress -> {
            storage().deleteCopies();
            return measure(asks, ClusterApi::freeStorage);
          },
          this::show);
    }
  }
}
