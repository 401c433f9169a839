package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.score.AssessedItem;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The pictures in which a detector errs most, with its boxes drawn over them. */
record ObjectSection(List<AssessedItem> items) {
  record Card(ShownItem shown, List<ObjectBox> boxes) {
    List<Rectangle> rectangles() {
      return boxes.stream().map(Rectangle::new).toList();
    }

    String found() {
      return counts(ObjectBox.FOUND);
    }

    String missed() {
      return counts(ObjectBox.MISSED);
    }

    String invented() {
      return counts(ObjectBox.INVENTED);
    }

    private String counts(String outcome) {
      String counts =
          BoxSet.countsOf(
              boxes.stream().filter(box -> outcome.equals(box.outcome())).map(ObjectBox::label));
      return counts.isEmpty() ? "none" : counts;
    }
  }

  record Rectangle(ObjectBox box) {
    String style() {
      return Objects.requireNonNullElse(box.outcome(), ObjectBox.FOUND);
    }

    String title() {
      return box.label()
          + (box.probability() == null ? "" : ", " + Words.percent(box.probability(), 1));
    }

    /** Returns the outline as an SVG path, in fractions of the picture. */
    String outline() {
      return String.format(
          Locale.ROOT,
          "M%.4f %.4fH%.4fV%.4fH%1$.4fZ",
          box.xmin(),
          box.ymin(),
          box.xmax(),
          box.ymax());
    }
  }

  List<Card> cards() {
    return items.stream()
        .map(item ->
            new Card(
                new ShownItem(item.place()), Objects.requireNonNullElse(item.boxes(), List.of())))
        .toList();
  }
}
