package io.trainyard.desktop.label;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.TagSet;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;

final class TagPresenter implements LabelPresenter {
  @Override
  public String variant() {
    return "tags";
  }

  @Override
  public String answer(Translations texts, ItemPrediction answer) {
    return given(answer).isEmpty()
        ? texts.get("result.item.noTags")
        : String.join(", ", given(answer));
  }

  @Override
  public boolean isProposedBy(ImportNote note) {
    return note == ImportNote.LOOKS_LIKE_TAGS || note == ImportNote.FILES_LISTED_TWICE;
  }

  @Override
  public String column(Translations texts, LabelType label) {
    return ((TagSet) label).source().column();
  }

  @Override
  public List<String> given(ItemPrediction answer) {
    return Objects.requireNonNull(answer.tags()).given();
  }

  @Override
  public double certainty(ItemPrediction answer) {
    return Objects.requireNonNull(answer.tags()).probability();
  }

  @Override
  public String hint(Translations texts, ItemPrediction answer) {
    return texts.get("models.tagsHint");
  }

  @Override
  public List<Figure> figures(LocalFormats formats) {
    return List.of(
        Figure.percent("result.classes.threshold", formats, ClassFigures::threshold),
        Figure.percent("result.classes.confidence", formats, ClassFigures::sureness));
  }
}
