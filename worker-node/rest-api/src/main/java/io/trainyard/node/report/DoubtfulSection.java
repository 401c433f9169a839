package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.ItemPage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The doubtful labels. Those that are also among the worst mistakes are only named. */
record DoubtfulSection(ItemPage page, ItemPage worst) {
  String total() {
    return Words.amount(page.total());
  }

  int shown() {
    return page.items().size();
  }

  boolean hasMore() {
    return page.total() > shown();
  }

  @Nullable String repeated() {
    List<String> names =
        page.items().stream()
            .filter(this::isAmongWorst)
            .map(item -> new ShownItem(item.place()).name())
            .toList();
    return names.isEmpty() ? null : String.join("; ", names);
  }

  ItemCards others() {
    return new ItemCards(page.items().stream().filter(item -> !isAmongWorst(item)).toList());
  }

  private boolean isAmongWorst(AssessedItem item) {
    return worst.items().stream().anyMatch(mistake -> mistake.place().equals(item.place()));
  }
}
