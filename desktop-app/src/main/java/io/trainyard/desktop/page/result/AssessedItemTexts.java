package io.trainyard.desktop.page.result;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.text.Translations;

/** Words an item whose answer differs from its label. Thread-safe. */
record AssessedItemTexts(Translations texts) {
  /** The file and the line that the user knows, or else the position in the dataset. */
  String place(AssessedItem.Place place) {
    ItemSample item = place.item();
    Long line = item == null ? null : item.line();
    String file = item == null ? null : item.file();
    if (line != null) {
      // Programs that show line numbers do not group their digits.
      return file == null
          ? texts.get("result.item.line", line.toString())
          : texts.sentences().get("fault.line", file, line.toString());
    } else if (file != null) {
      return file;
    }
    return texts.get(
        "result.item.position",
        texts.find("datasets.part." + place.split()).orElse(place.split()),
        place.index() + 1);
  }

  /** Only tags can be empty. */
  String label(String text) {
    return text.isEmpty() ? texts.get("result.item.noTags") : text;
  }

  String answer(AssessedItem item) {
    Double probability = item.probability();
    return probability == null
        ? label(item.predicted())
        : item.predicted() + " · " + texts.formats().percent(probability).replace(' ', '\u00a0');
  }
}
