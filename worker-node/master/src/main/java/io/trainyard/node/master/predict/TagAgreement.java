package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.tags.TagCells;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the tags in a file that the model finds; an unknown one counts as missed. */
final class TagAgreement implements Agreement {
  private final Map<String, String> learned = new HashMap<>();
  private final String separator;
  private final ItemSink.LabelColumn column;
  private long actual;
  private long given;
  private long found;

  TagAgreement(List<String> names, String separator, ItemSink.LabelColumn column) {
    names.forEach(name -> learned.put(ClassNumbering.key(name), name));
    names.forEach(name -> learned.put(name, name));
    this.separator = separator;
    this.column = column;
  }

  @Override
  public void add(List<String> cells, ItemPrediction prediction) {
    PredictedTags tags = prediction.tags();
    if (tags != null) {
      List<String> own =
          TagCells.parse(cells.get(column.index()), separator).stream()
              .map(this::asLearned)
              .distinct()
              .toList();
      actual += own.size();
      given += tags.given().size();
      found += own.stream().filter(tags.given()::contains).count();
    }
  }

  /** Returns the model's spelling of a tag, because its dataset has merged similar spellings. */
  private String asLearned(String written) {
    String name = Normalizer.normalize(written, Normalizer.Form.NFC);
    return learned.getOrDefault(name, learned.getOrDefault(ClassNumbering.key(name), name));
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
