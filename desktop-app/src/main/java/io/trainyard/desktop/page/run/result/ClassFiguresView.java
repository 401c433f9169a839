package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.TileLine;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.shared.change.ClassMenu;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/**
 * Recall and precision of each class or tag, the lowest recall first. Items that are drawn, such as
 * photos, stand below their class.
 */
final class ClassFiguresView extends BarList {
  private static final int MAX_CLASSES = 100;
  private static final int MAX_SAMPLES = 10;

  private final DatasetChanges changes;
  private final Translations texts;
  private boolean tags;
  private boolean objects;
  private Runnable showAgain = () -> {};

  ClassFiguresView(DatasetChanges changes) {
    this.changes = changes;
    this.texts = changes.context().texts();
    changes.versions().addListener((o, before, now) -> showAgain.run());
  }

  void show(Assessment assessment, List<ItemSample> samples, boolean ofTags) {
    tags = ofTags;
    showAgain = () -> show(assessment, samples, ofTags);
    Estimate estimate = assessment.estimate();
    objects = estimate != null && estimate.boxes() != null;
    begin(
        texts.get(
            objects
                ? "result.classes.objectsHint"
                : tags ? "result.classes.tagsHint" : "result.classes.hint"));
    add(
        heading(tags ? "tag" : "class"),
        heading("recall"),
        new Region(),
        heading("precision"),
        new Region(),
        BarList.figure(texts.get("result.classes.found"), "caption"));
    if (tags) {
      extend(
          BarList.figure(texts.get("result.classes.threshold"), "caption"),
          BarList.figure(texts.get("result.classes.confidence"), "caption"));
    } else if (objects) {
      extend(
          BarList.figure(texts.get("result.classes.invented"), "caption"),
          BarList.figure(texts.get("result.classes.ap50"), "caption"));
    }
    assessment.classes().stream()
        .sorted(
            Comparator.comparing(
                ClassFigures::recall, Comparator.nullsLast(Comparator.naturalOrder())))
        .limit(MAX_CLASSES)
        .forEach(
            figures -> {
              add(figures);
              addSamples(figures, samples);
            });
  }

  private void addSamples(ClassFigures figures, List<ItemSample> samples) {
    Node[] tiles =
        samples.stream()
            .filter(sample -> sample.label().equals(figures.name()))
            .limit(MAX_SAMPLES)
            .flatMap(sample -> KindViews.drawing(sample).stream())
            .map(drawing -> drawing.tile(texts))
            .toArray(Node[]::new);
    if (tiles.length > 0) {
      addAcross(new TileLine(tiles), 1);
    }
  }

  private Label heading(String key) {
    return LabelFactory.caption(texts.get("result.classes." + key));
  }

  private void add(ClassFigures figures) {
    add(
        changes.versions().get().isPresent()
            ? new ClassMenu(changes, figures.name())
            : LabelFactory.of(figures.name(), "medium"),
        BarList.bar(Objects.requireNonNullElse(figures.recall(), 0.0)),
        percent(figures.recall()),
        BarList.bar(Objects.requireNonNullElse(figures.precision(), 0.0)),
        percent(figures.precision()),
        figures.predicted() == 0 && figures.items() > 0
            ? BarList.figure(texts.get("result.classes.never"), "caption", "warning-text")
            : BarList.figure(
                texts.get("result.classes.items", figures.correct(), figures.items()), "caption"));
    if (tags) {
      extend(percent(figures.threshold()), percent(figures.sureness()));
    } else if (objects) {
      extend(
          BarList.figure(
              texts.formats().integer(figures.predicted() - figures.correct()), "caption"),
          percent(figures.ap50()));
    }
  }

  private Label percent(@Nullable Double fraction) {
    return BarList.figure(
        fraction == null ? LocalFormats.NONE : texts.formats().percent(fraction), "note-text");
  }
}
