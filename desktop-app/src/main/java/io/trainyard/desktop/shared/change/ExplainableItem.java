package io.trainyard.desktop.shared.change;

import io.trainyard.client.PictureFile;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.desktop.context.PageContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;

/** A picture or a row with texts in a dataset, and the model that has answered it. */
record ExplainableItem(String model, ItemSample item) {
  static Optional<ExplainableItem> of(String model, ItemSample item) {
    return Optional.of(new ExplainableItem(model, item))
        .filter(any -> item.png() != null || item.texts() != null);
  }

  /** Asks about the listed class, although the final model may give another one than a fold did. */
  IntFunction<Explanation> question(Review review) {
    LabelSet labels = review.changes().labels();
    String label = labels.numbers() || labels.tags() ? null : review.answer();
    PageContext context = review.changes().context();
    if (item.texts() == null) {
      // The dataset has prepared the picture already.
      PictureFile picture = new PictureFile(item.picture(), Invert.NO, Fit.WHOLE);
      return step -> context.client().explanations().explain(model, picture, label, step);
    }
    Map<String, String> row =
        new LinkedHashMap<>(Objects.requireNonNullElse(item.cells(), Map.of()));
    row.putAll(item.texts());
    return step ->
        context.client().explanations().explain(model, ItemRequest.ofRow(row), label, step);
  }
}
