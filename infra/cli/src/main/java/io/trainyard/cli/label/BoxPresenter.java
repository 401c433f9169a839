package io.trainyard.cli.label;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ScoreMetric;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

final class BoxPresenter implements LabelPresenter {
  @Override
  public String answer(ItemPrediction answer, int top) {
    return ObjectTotals.text(Objects.requireNonNull(answer.objects()).text());
  }

  @Override
  public Optional<Field> describe(LabelType label, List<Long> counts) {
    List<String> classes =
        IntStream.range(0, counts.size())
            .mapToObj(i -> label.names().get(i) + " " + QuantityFormat.count(counts.get(i)))
            .toList();
    String text =
        "%s in %s, read as %s: %s"
            .formatted(
                QuantityFormat.count(counts.stream().mapToLong(Long::longValue).sum()),
                classes.size() == 1 ? "1 class" : classes.size() + " classes",
                ((BoxSet) label).source().format(),
                Words.some(classes, CLASSES_SHOWN));
    return Optional.of(new Field("boxes", text));
  }

  @Override
  public String beforeEstimate() {
    return ScoreText.name(ScoreMetric.MAP50) + " ";
  }

  @Override
  public String basis(Estimate estimate) {
    return "%s at a threshold of %s"
        .formatted(
            QuantityFormat.count(estimate.items(), "held-out picture"),
            Words.number(Objects.requireNonNull(estimate.boxes()).threshold(), 2));
  }
}
