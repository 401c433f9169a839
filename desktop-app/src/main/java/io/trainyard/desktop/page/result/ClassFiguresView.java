package io.trainyard.desktop.page.result;

import io.trainyard.contract.score.ClassFigures;
import io.trainyard.desktop.control.LabelFactory;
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
 * Recall and precision of each class or tag, the lowest recall first. Use it on the JavaFX thread.
 */
final class ClassFiguresView {
  private static final int MAX_CLASSES = 100;

  private final Translations texts;
  private final BarList list = new BarList();
  private boolean tags;

  ClassFiguresView(Translations texts) {
    this.texts = texts;
  }

  Node node() {
    return list;
  }

  void show(List<ClassFigures> classes, boolean ofTags) {
    tags = ofTags;
    list.begin(texts.get(tags ? "result.classes.tagsHint" : "result.classes.hint"));
    list.add(
        heading(tags ? "tag" : "class"),
        heading("recall"),
        new Region(),
        heading("precision"),
        new Region(),
        BarList.figure(texts.get("result.classes.found"), "caption"));
    if (tags) {
      list.extend(
          BarList.figure(texts.get("result.classes.threshold"), "caption"),
          BarList.figure(texts.get("result.classes.sureness"), "caption"));
    }
    classes.stream()
        .sorted(
            Comparator.comparing(
                ClassFigures::recall, Comparator.nullsLast(Comparator.naturalOrder())))
        .limit(MAX_CLASSES)
        .forEach(this::add);
  }

  private Label heading(String key) {
    return LabelFactory.caption(texts.get("result.classes." + key));
  }

  private void add(ClassFigures one) {
    list.add(
        LabelFactory.of(one.name(), "medium"),
        BarList.bar(Objects.requireNonNullElse(one.recall(), 0.0)),
        percent(one.recall()),
        BarList.bar(Objects.requireNonNullElse(one.precision(), 0.0)),
        percent(one.precision()),
        one.predicted() == 0 && one.items() > 0
            ? BarList.figure(texts.get("result.classes.never"), "caption", "warning-text")
            : BarList.figure(
                texts.get("result.classes.items", one.correct(), one.items()), "caption"));
    if (tags) {
      list.extend(percent(one.threshold()), percent(one.sureness()));
    }
  }

  private Label percent(@Nullable Double share) {
    return BarList.figure(
        share == null ? LocalFormats.NONE : texts.formats().percent(share), "note-text");
  }
}
