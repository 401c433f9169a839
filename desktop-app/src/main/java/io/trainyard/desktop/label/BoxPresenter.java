package io.trainyard.desktop.label;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.internal.label.BoxCsv;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.kind.boxes.BoxTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

final class BoxPresenter implements LabelPresenter {
  @Override
  public String variant() {
    return "boxes";
  }

  @Override
  public String answer(Translations texts, ItemPrediction answer) {
    return new BoxTexts(texts).total(boxes(answer).size());
  }

  @Override
  public boolean isProposedBy(ImportNote note) {
    return note == ImportNote.BOXES_OFFERED;
  }

  @Override
  public List<String> given(ItemPrediction answer) {
    return boxes(answer).stream().map(ObjectBox::label).distinct().toList();
  }

  @Override
  public String detail(Translations texts, ItemPrediction answer) {
    return Objects.requireNonNull(answer.objects()).text();
  }

  @Override
  public String summary(Translations texts, List<ItemPrediction> answers) {
    BoxTexts words = new BoxTexts(texts);
    List<ObjectBox> boxes = answers.stream().flatMap(answer -> boxes(answer).stream()).toList();
    return texts.get("models.objectsInFiles", words.total(boxes.size()), answers.size())
        + (boxes.isEmpty() ? "" : ": " + words.counts(boxes));
  }

  @Override
  public String csv(SortedMap<Path, ItemPrediction> answers) {
    return answers.entrySet().stream()
        .map(file -> BoxCsv.lines(file.getKey(), file.getValue().objects()))
        .collect(Collectors.joining("", BoxCsv.HEADER, ""));
  }

  /** A detector takes about half a second for each picture. */
  @Override
  public int filesPerRequest() {
    return 4;
  }

  @Override
  public int mistakesInAssessment() {
    return 24;
  }

  /** The text of an answer only counts the boxes. */
  @Override
  public Optional<String> asLabel(String answer) {
    return Optional.empty();
  }

  /** Guessing finds no objects, so a detector has its stricter score instead. */
  @Override
  public String reference(Translations texts, Estimate estimate) {
    double strict = Objects.requireNonNull(estimate.boxes()).map50to95();
    return texts.get("run.figure.map50to95", texts.formats().percent(strict));
  }

  @Override
  public List<Figure> figures(LocalFormats formats) {
    return List.of(
        new Figure(
            "result.classes.invented",
            "caption",
            figures -> formats.integer(figures.predicted() - figures.correct())),
        Figure.percent("result.classes.ap50", formats, ClassFigures::ap50));
  }

  /** A file that could not be read has none. */
  private static List<ObjectBox> boxes(ItemPrediction answer) {
    return answer.objects() == null ? List.of() : answer.objects().boxes();
  }
}
