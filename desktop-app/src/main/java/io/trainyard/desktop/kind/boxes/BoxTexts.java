package io.trainyard.desktop.kind.boxes;

import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.desktop.text.Translations;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Words and style classes for boxes. Thread-safe. */
public record BoxTexts(Translations texts) {
  static final List<String> OUTCOMES =
      List.of(ObjectBox.FOUND, ObjectBox.MISSED, ObjectBox.INVENTED);
  private static final int COLOURS = 10;

  /** "3 fish, 1 shark", or for judged boxes "3 found, 1 missed". */
  public String counts(List<ObjectBox> boxes) {
    if (boxes.isEmpty()) {
      return total(0);
    } else if (boxes.get(0).outcome() == null) {
      return BoxSet.countsOf(boxes.stream().map(ObjectBox::label));
    }
    List<String> outcomes = boxes.stream().map(ObjectBox::outcome).toList();
    return OUTCOMES.stream()
        .filter(outcomes::contains)
        .map(outcome ->
            texts.get("boxes.count." + outcome, Collections.frequency(outcomes, outcome)))
        .collect(Collectors.joining(", "));
  }

  /** "4 objects". */
  public String total(int objects) {
    return texts.get("boxes.objects", objects);
  }

  /** "fish 87 %" or "missed: fish". */
  String label(ObjectBox box) {
    Double probability = box.probability();
    String name =
        box.label() + (probability == null ? "" : " " + texts.formats().percent(probability));
    return box.outcome() == null
        ? name
        : texts.find("boxes.label." + box.outcome(), name).orElse(name);
  }

  /** A judged box has the style of its outcome, and any other the colour of its class. */
  static String style(ObjectBox box, List<String> classes) {
    return box.outcome() == null ? style(box.label(), classes) : "box-" + box.outcome();
  }

  static String style(String name, List<String> classes) {
    return "box-" + (Math.floorMod(classes.indexOf(name), COLOURS) + 1);
  }
}
