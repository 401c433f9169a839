package io.trainyard.cli.label;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedTags;
import java.util.Objects;
import java.util.Optional;

final class TagPresenter implements LabelPresenter {
  @Override
  public String answer(ItemPrediction answer, int top) {
    PredictedTags tags = Objects.requireNonNull(answer.tags());
    return "%s  (%s)"
        .formatted(
            tags.given().isEmpty() ? "no tags" : Words.safe(tags.text()),
            new ClassPresenter().answer(answer, Math.max(top, tags.given().size())));
  }

  @Override
  public String plural() {
    return "tags";
  }

  @Override
  public String heading() {
    return "TAG";
  }

  @Override
  public Optional<String> figuresNote() {
    return Optional.of(
        "Confidence is the mean probability of a given tag; it should be near the precision.");
  }
}
