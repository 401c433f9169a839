package io.trainyard.desktop.label;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.label.AnswerCsv;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.desktop.kind.FileBatches;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Words datasets, answers and assessments for one kind of label. Thread-safe. */
public interface LabelPresenter {
  /** A further column in the figures of the classes. */
  record Figure(String titleKey, String style, Function<ClassFigures, String> text) {
    static Figure percent(
        String titleKey, LocalFormats formats, Function<ClassFigures, @Nullable Double> share) {
      return new Figure(
          titleKey,
          "note-text",
          figures ->
              Optional.ofNullable(share.apply(figures))
                  .map(formats::percent)
                  .orElse(LocalFormats.NONE));
    }
  }

  /** The ending of the keys of this kind's own texts. */
  String variant();

  /** The answer for an item in a few words. */
  String answer(Translations texts, ItemPrediction answer);

  /** Returns this kind's variant of a text, or else the text itself. */
  default String text(Translations texts, String key, Object... arguments) {
    return texts.find(key + "." + variant(), arguments).orElseGet(() -> texts.get(key, arguments));
  }

  /** Whether a note of an import suggests reading the label as this kind. */
  default boolean isProposedBy(ImportNote note) {
    return false;
  }

  /** A sentence on the values that a label of this kind can have. */
  default String describe(Translations texts, LabelType label) {
    int named = 6;
    List<String> all = label.names();
    String names = all.stream().limit(named).collect(Collectors.joining(", "));
    int more = all.size() - named;
    String listed = more > 0 ? texts.get("datasets.moreValues", names, more) : names;
    return text(texts, "datasets.names", all.size(), listed);
  }

  /** The heading of the label in a table of items. */
  default String column(Translations texts, LabelType label) {
    return texts.get("datasets.label");
  }

  /** The title of the dialog in which a label is typed. */
  default String prompt(Translations texts, LabelType label) {
    return text(texts, "change.newName");
  }

  /** The classes by which the samples of a dataset are grouped; none to show them ungrouped. */
  default List<ClassCount> sampleGroups(List<ClassCount> classes) {
    return List.of();
  }

  /** Warns of what the score of a model hides about its classes; may be empty. */
  default String problem(Translations texts, List<ClassAccuracy> classes) {
    return "";
  }

  /** How many files one request asks about. The first answers should come within seconds. */
  default int filesPerRequest() {
    return FileBatches.BATCH;
  }

  /** How many mistakes come with an assessment. Other mistakes are loaded page by page. */
  default int mistakesInAssessment() {
    return 0;
  }

  /** The classes or tags that an answer gives its item. */
  default List<String> given(ItemPrediction answer) {
    return answer.classes().stream().limit(1).map(ClassProbability::label).toList();
  }

  /** The label that an item gets if the user accepts this answer; empty if there is none. */
  default Optional<String> asLabel(String answer) {
    return Optional.of(answer);
  }

  /** The probability of the answer; 1 if the model gives none. */
  default double certainty(ItemPrediction answer) {
    return answer.classes().isEmpty() ? 1 : answer.classes().get(0).probability();
  }

  /** The line below the answer on the card of a model; may be empty. */
  default String hint(Translations texts, ItemPrediction answer) {
    return "";
  }

  /** The answer beside a thumbnail. */
  default String caption(Translations texts, ItemPrediction answer) {
    return answer(texts, answer);
  }

  /** The line below the caption, such as the next class; may be empty. */
  default String detail(Translations texts, ItemPrediction answer) {
    return ClassPresenter.ranked(texts, answer, given(answer).size());
  }

  /** The line above the answers for many files. */
  default String summary(Translations texts, List<ItemPrediction> answers) {
    return texts.get("models.leastCertain", answers.size());
  }

  /** The answers for files, with the columns of {@code trainyard predict -o}. */
  default String csv(SortedMap<Path, ItemPrediction> answers) {
    AnswerCsv csv = new AnswerCsv();
    answers.forEach((file, answer) -> csv.add(file.toString(), answer));
    return csv.text();
  }

  /** How the answer in the last columns of a row in CSV is shown. */
  default AnswerCells cells(Translations texts) {
    return new ClassPresenter.Cells(texts);
  }

  /** What stands beside an estimate to put it in scale. */
  default String reference(Translations texts, Estimate estimate) {
    return new EstimateTexts(texts).guessing(estimate);
  }

  /** The columns after recall and precision. */
  default List<Figure> figures(LocalFormats formats) {
    return List.of();
  }
}
