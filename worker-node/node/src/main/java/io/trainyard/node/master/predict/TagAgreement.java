package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.tags.TagCells;
import java.util.List;

/** Counts the tags in a file that the model finds; one that it never learned counts as missed. */
final class TagAgreement implements Agreement {
  private final String separator;
  private final ItemSink.LabelColumn column;
  private long actual;
  private long given;
  private long found;

  TagAgreement(String separator, ItemSink.LabelColumn column) {
    this.separator = separator;
    this.column = column;
  }

  @Override
  public void add(List<String> cells, ItemPrediction prediction) {
    PredictedTags tags = prediction.tags();
    if (tags != null) {
      List<String> own = TagCells.parse(cells.get(column.index()), separator);
      actual += own.size();
      given += tags.given().size();
      found += own.stream().filter(tags.given()::contains).count();
    }
  }

  @Override
  public List<String> notes() {
    return actual == 0
        ? List.of()
        : List.of(
            ImportNote.TAGS_AGREE.sentence(
                column.name(),
                found,
                actual,
                given - found,
                Math.round(200.0 * found / (actual + given))));
  }
}
