package io.trainyard.desktop.label;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.run.ClassAccuracy;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;

final class ClassPresenter implements LabelPresenter {
  @Override
  public String variant() {
    return "classes";
  }

  @Override
  public String answer(Translations texts, ItemPrediction answer) {
    return answer.classes().get(0).label();
  }

  @Override
  public String caption(Translations texts, ItemPrediction answer) {
    return ranked(texts, answer, 0);
  }

  @Override
  public List<ClassCount> sampleGroups(List<ClassCount> classes) {
    return classes;
  }

  @Override
  public String problem(Translations texts, List<ClassAccuracy> classes) {
    Optional<ClassAccuracy> baseline = ClassAccuracy.baselineNotBeaten(classes);
    if (baseline.isPresent()) {
      return texts.get("run.class.guessing", baseline.get().name());
    }
    List<ClassAccuracy> never = classes.stream().filter(ClassAccuracy::isNeverPredicted).toList();
    return never.isEmpty() ? "" : texts.get("run.class.never", never.size(), never.get(0).name());
  }

  /** Returns a text such as "cat · 87 %"; empty if the answer has fewer classes. */
  static String ranked(Translations texts, ItemPrediction answer, int rank) {
    return answer.classes().stream()
        .skip(rank)
        .findFirst()
        .map(one -> one.label() + " · " + texts.formats().percent(one.probability()))
        .orElse("");
  }

  record Cells(Translations texts) implements AnswerCells {
    @Override
    public int count() {
      return 2;
    }

    @Override
    public String value(List<String> cells) {
      // Only an answered row has a probability.
      boolean none = cells.get(0).isEmpty() && !cells.get(1).isEmpty();
      return none ? texts.get("result.item.noTags") : cells.get(0);
    }

    @Override
    public String certaintyTitle() {
      return texts.get("models.file.probability");
    }

    @Override
    public String certainty(List<String> cells) {
      return cells.get(1).isEmpty()
          ? ""
          : texts.formats().percent(Double.parseDouble(cells.get(1)));
    }
  }
}
