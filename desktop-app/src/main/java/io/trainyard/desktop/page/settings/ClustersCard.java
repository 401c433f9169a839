package io.trainyard.desktop.page.settings;

import io.trainyard.client.ClientConfig;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.cluster.ClusterAddress;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.desktop.preferences.SavedCluster;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.home.TrainyardHome;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;

/** Selects, adds and removes saved clusters. */
final class ClustersCard extends TitledCard {
  private final PageContext context;
  private final TrainyardHome home;
  private final Translations texts;
  private final VBox list = new VBox();
  private final TextField name = new TextField();
  private final TextField address = new TextField();
  private final PasswordField token = new PasswordField();
  private final Label answer = LabelFactory.optional("field-hint");

  ClustersCard(PageContext context, TrainyardHome home) {
    super(context.texts().get("settings.clusters"));
    this.context = context;
    this.home = home;
    this.texts = context.texts();
    Label hint = LabelFactory.wrapped(texts.get("settings.addHint"), "caption");
    getChildren().addAll(list, hint, form(), answer);
    context.preferences().settings().addListener((o, before, now) -> show(now));
    show(context.preferences().get());
  }

  private Node form() {
    name.setPromptText(texts.get("settings.clusterName"));
    address.setPromptText("http://10.0.0.5:5000");
    token.setPromptText(texts.get("settings.token"));
    name.setAccessibleText(texts.get("settings.clusterName"));
    address.setAccessibleText(texts.get("settings.address"));
    token.setAccessibleText(texts.get("settings.token"));
    Button add = Buttons.of(Material2AL.ADD, texts.get("settings.add"), this::add);
    for (TextField field : List.of(name, address, token)) {
      HBox.setHgrow(field, Priority.ALWAYS);
      field.setOnAction(event -> add());
    }
    return LabelFactory.line(8, name, address, token, add);
  }

  private void show(DesktopSettings settings) {
    list.getChildren().clear();
    list.getChildren().add(line(null, texts.get("settings.boxFacts"), settings));
    for (SavedCluster saved : settings.clusters()) {
      list.getChildren().add(line(saved, saved.address(), settings));
    }
  }

  private Node line(@Nullable SavedCluster saved, String facts, DesktopSettings settings) {
    String title = saved == null ? texts.get("shell.thisComputer") : saved.name();
    @Nullable String key = saved == null ? null : saved.name();
    HBox line =
        LabelFactory.line(
            10, LabelFactory.strong(title), LabelFactory.caption(facts), LabelFactory.spacer());
    line.setMinHeight(40);
    line.getStyleClass().add("row");
    if (Objects.equals(settings.cluster(), key)) {
      line.getChildren().add(new StatePill(StatusTone.NEUTRAL, texts.get("settings.inUse")));
    } else {
      line.getChildren()
          .add(Buttons.small(texts.get("settings.use"), () -> context.useCluster(key)));
    }
    if (saved != null) {
      line.getChildren()
          .add(
              Buttons.icon(
                  Material2AL.DELETE_OUTLINE, texts.get("settings.forget"), () -> forget(saved)));
    }
    return line;
  }

  private void forget(SavedCluster saved) {
    context
        .preferences()
        .change(now -> {
          List<SavedCluster> others = new ArrayList<>(now.clusters());
          others.remove(saved);
          boolean used = saved.name().equals(now.cluster());
          return now.withClusters(others, used ? null : now.cluster());
        });
  }

  /** Connects with the token first and saves the cluster only if it responds. */
  private void add() {
    SavedCluster cluster =
        new SavedCluster(
            name.getText().strip(), address.getText().strip(), token.getText().strip());
    boolean taken =
        context.preferences().get().clusters().stream()
            .anyMatch(saved -> saved.name().equals(cluster.name()));
    if (cluster.name().isEmpty() || taken) {
      showAnswer(texts.get(taken ? "settings.nameTaken" : "settings.nameMissing"), true);
      name.requestFocus();
      return;
    } else if (!isAddress(cluster.address())) {
      showAnswer(texts.get("settings.addressWrong"), true);
      address.requestFocus();
      return;
    }
    showAnswer(texts.get("settings.asking", cluster.address()), false);
    context
        .start(
            BackgroundTask.of(
                    texts.get("settings.add"),
                    progress -> ClusterAddress.of(cluster, home).fetchVersion())
                .onSuccess(version -> added(cluster, version))
                .onFailure(failure -> showAnswer(reason(cluster, failure), true)))
        .onEnd(() -> showAnswer("", false));
  }

  private static boolean isAddress(String typed) {
    try {
      ClientConfig.of(List.of(URI.create(typed)), "");
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private String reason(SavedCluster cluster, Exception failure) {
    ErrorCode code = failure instanceof TrainyardException known ? known.code() : null;
    if (code == ErrorCode.UNAUTHORIZED) {
      return texts.get("settings.tokenWrong", cluster.address());
    } else if (code == ErrorCode.MASTER_UNAVAILABLE) {
      return texts.get("settings.silent", cluster.address());
    }
    return FailureMessage.of(texts, failure).happened();
  }

  private void added(SavedCluster cluster, String version) {
    showAnswer(texts.get("settings.added", cluster.name(), version), false);
    name.clear();
    address.clear();
    token.clear();
    context.preferences().change(now -> now.withClusterInUse(cluster));
  }

  private void showAnswer(String text, boolean wrong) {
    answer.setText(text);
    Nodes.mark(answer, "wrong", wrong);
  }
}
