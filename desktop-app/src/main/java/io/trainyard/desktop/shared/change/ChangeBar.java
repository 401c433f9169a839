package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2MZ;

/**
 * Says what the user has changed in a dataset, and offers Undo, Save and Train again. It is hidden
 * while there is nothing to do.
 */
public final class ChangeBar extends VBox {
  private static final KeyCombination UNDO =
      new KeyCodeCombination(KeyCode.Z, KeyCombination.SHORTCUT_DOWN);

  private final DatasetChanges changes;
  private final boolean savesOnly;
  private final VersionSaver saver;
  private final Translations texts;
  private final Label summary = LabelFactory.wrapped("", "medium");
  private final Label problem = LabelFactory.wrapped("", "warning-text");
  private final Button remedy = Buttons.of("", () -> {});
  private final HBox problemLine = LabelFactory.line(12, problem, LabelFactory.spacer(), remedy);
  private final Button undo;
  private final Button discard;
  private final Button save;
  private final Button train;

  /**
   * Ctrl+Z is Undo within the page. With {@code savesOnly}, the bar also offers to save without
   * training, after which the page of a model would still show the earlier version.
   */
  public ChangeBar(DatasetChanges changes, Node page, boolean savesOnly) {
    this.savesOnly = savesOnly;
    this.changes = changes;
    this.saver = new VersionSaver(changes);
    this.texts = changes.context().texts();
    undo = Buttons.icon(Material2MZ.UNDO, texts.get("change.undo.last"), changes::undo);
    discard =
        Buttons.icon(
            Material2AL.DELETE_OUTLINE,
            texts.get("change.discard"),
            () -> changes.change(draft -> Draft.EMPTY));
    save = Buttons.of(texts.get("change.save"), () -> saver.save(/* train= */ false));
    train =
        Buttons.primary(
            Material2MZ.REPLAY,
            texts.get("change.trainAgain"),
            () -> saver.save(/* train= */ true));
    build();
    page.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    Stream.of(changes.draft(), changes.versions(), changes.limit(), saver.obstacle())
        .forEach(value -> value.addListener((Observable any) -> show()));
    show();
  }

  private void build() {
    setId("change-bar");
    undo.setId("undo-change");
    save.setId("save-version");
    train.setId("train-again");
    remedy.setId("resolve-conflict");
    Nodes.collapseIfHidden(this, problemLine, remedy, discard, save, train);
    disableProperty().bind(saver.busy());
    getStyleClass().add("change-bar");
    getStylesheets().add(StyleSheets.sheet("shared/change/change.css"));
    setMinHeight(USE_PREF_SIZE);
    getChildren()
        .addAll(
            problemLine,
            LabelFactory.line(6, summary, LabelFactory.spacer(), undo, discard, save, train));
  }

  private void pressed(KeyEvent key) {
    if (UNDO.match(key)) {
      key.consume();
      changes.undo();
    }
  }

  private void show() {
    Optional<DatasetChanges.Versions> versions = changes.versions().get();
    Draft draft = changes.draft().get();
    boolean changed = draft.changesAnything();
    Optional<DatasetView> untrained = versions.flatMap(this::untrainedVersion);
    ChangeTexts words = new ChangeTexts(texts);
    boolean undoOnly = changes.canUndo() && draft.equals(Draft.EMPTY);
    // Version 0.3.0 offered changes that cannot be saved. They can still be discarded.
    setVisible(
        changes.refusesAll()
            ? changed
            : versions.isPresent() && (changed || untrained.isPresent() || undoOnly));
    summary.setText(
        changed
            ? texts.get("change.unsaved", words.of(draft.summary()))
            : untrained
                .map(version ->
                    texts.get("change.untrained", version.versionNumber(), words.of(version)))
                .orElse(texts.get("change.none")));
    undo.setDisable(!changes.canUndo());
    discard.setVisible(changed);
    save.setVisible(versions.isPresent() && changed && savesOnly);
    train.setVisible(
        versions.isPresent() && changes.runId().isPresent() && (changed || untrained.isPresent()));
    showObstacle(saver.obstacle().get().or(this::refusal).or(() -> versions.flatMap(this::older)));
  }

  private Optional<VersionSaver.Obstacle> older(DatasetChanges.Versions all) {
    int shown = all.shown().versionNumber();
    int newest = all.newest().versionNumber();
    return Optional.of(texts.get("change.older", shown, newest))
        .filter(any -> shown < newest && changes.draft().get().changesAnything())
        .map(why -> new VersionSaver.Obstacle(why, Optional.empty()));
  }

  /** Whether it shows Train again. */
  public boolean trains() {
    return isVisible() && train.isVisible();
  }

  private Optional<VersionSaver.Obstacle> refusal() {
    return changes
        .limit()
        .get()
        .filter(any -> changes.refusesAll() || changes.draft().get().addsItems())
        .map(why -> new VersionSaver.Obstacle(why, Optional.empty()));
  }

  /** Returns the newest version if no run has trained on it yet. */
  private Optional<DatasetView> untrainedVersion(DatasetChanges.Versions versions) {
    DatasetView newest = versions.newest();
    boolean trained =
        changes.context().snapshot().ownRuns().stream()
            .filter(run -> run.result() != null || !run.state().isTerminal())
            .anyMatch(run ->
                newest.id().equals(run.datasetId())
                    || newest.versionName().equals(run.work().subject()));
    return Optional.of(newest).filter(any -> !trained && changes.runId().isPresent());
  }

  private void showObstacle(Optional<VersionSaver.Obstacle> obstacle) {
    Optional<UserNotifications.Action> way = obstacle.flatMap(VersionSaver.Obstacle::remedy);
    problemLine.setVisible(obstacle.isPresent());
    problem.setText(obstacle.map(VersionSaver.Obstacle::sentence).orElse(""));
    remedy.setVisible(way.isPresent());
    remedy.setText(way.map(UserNotifications.Action::label).orElse(""));
    remedy.setOnAction(event -> way.ifPresent(action -> action.run().run()));
  }
}
