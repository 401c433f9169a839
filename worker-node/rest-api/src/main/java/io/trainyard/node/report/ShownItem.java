package io.trainyard.node.report;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem.Place;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An item as the user knows it: a picture, a recording, a clip or the cells of a row. */
record ShownItem(Place place) {
  record Cell(String column, String text) {}

  /** Returns a text such as {@code roses/17.jpg}, {@code line 12}, or else {@code test item 4}. */
  String name() {
    ItemSample sample = place.item();
    String file = sample == null ? null : sample.file();
    Long line = sample == null ? null : sample.line();
    if (line != null) {
      return (file == null ? "" : file + ", ") + "line " + line;
    }
    return file == null ? place.split() + " item " + (place.index() + 1) : file;
  }

  @Nullable String png() {
    return sample().map(ItemSample::png).orElse(null);
  }

  @Nullable RecordingCurves recording() {
    return sample().map(ItemSample::recording).map(RecordingCurves::new).orElse(null);
  }

  @Nullable ShownClip clip() {
    return sample().map(ItemSample::wav).map(ShownClip::new).orElse(null);
  }

  boolean hasCells() {
    return sample().map(ItemSample::cells).isPresent();
  }

  List<Cell> cells() {
    return sample().map(ItemSample::cells).orElseThrow().entrySet().stream()
        .map(cell -> new Cell(cell.getKey(), cell.getValue()))
        .toList();
  }

  private Optional<ItemSample> sample() {
    return Optional.ofNullable(place.item());
  }
}
