package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.TileLine;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.label.LabelPresenter;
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
  private Runnable showAgain = () -> {};

  ClassFiguresView(DatasetChanges changes) {
    this.changes = changes;
    this.texts = changes.context().texts();
    changes.versions().addListener((o, before, now) -> showAgain.run());
  }

  void show(Assessment assessment, List<ItemSample> samples, LabelPresenter label) {
    showAgain = () -> show(assessment, samples, label);
    List<LabelPresenter.Figure> further = label.figures(texts.formats());
    begin(label.text(texts, "result.classes.hint"));
    add(
        LabelFactory.caption(label.text(texts, "result.classes.class")),
        heading("recall"),
        new Region(),
        heading("precision"),
        new Region(),
        BarList.figure(texts.get("result.classes.found"), "caption"));
    further.forEach(column -> extend(BarList.figure(texts.get(column.titleKey()), "caption")));
    assessment.classes().stream()
        .sorted(
            Comparator.comparing(
                ClassFigures::recall, Comparator.nullsLast(Comparator.naturalOrder())))
        .limit(MAX_CLASSES)
        .forEach(figures -> {
          add(figures);
          further.forEach(
              column -> extend(BarList.figure(column.text().apply(figures), column.style())));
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
  }

  private Label percent(@Nullable Double fraction) {
    return BarList.figure(
        fraction == null ? LocalFormats.NONE : texts.formats().percent(fraction), "note-text");
  }
}
