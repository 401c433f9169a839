package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.kind.boxes.BoxedPicture;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleFunction;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/**
 * An item as a gallery shows it.
 *
 * @param name its file or line
 * @param remark the model's answer, or why it has none
 * @param drawing draws it within a square of a side; empty for a row or a text
 * @param similar the training pictures that are most like it
 * @param explainable empty unless a model can show where it looks in the item
 */
record ListedItem(
    Review review,
    String name,
    String remark,
    boolean doubtful,
    Map<String, String> cells,
    Optional<DoubleFunction<Node>> drawing,
    List<AssessedItem.Place> similar,
    Optional<ExplainableItem> explainable) {

  static ListedItem of(
      DatasetChanges changes, ItemList.Item stored, @Nullable String model, List<String> classes) {
    Translations texts = changes.context().texts();
    ItemSample item = stored.item();
    Double probability = stored.probability();
    String answer = stored.answer() == null ? "" : new ChangeTexts(texts).label(stored.answer());
    return new ListedItem(
        new Review(
            changes, Subject.at(stored.split(), stored.index()), item.label(), stored.answer()),
        name(texts, stored),
        probability == null ? answer : answer + " · " + texts.formats().percent(probability),
        stored.doubtful(),
        Objects.requireNonNullElse(item.cells(), Map.of()),
        BoxedPicture.of(item, classes)
            .map(ItemDrawing.class::cast)
            .or(() -> KindViews.drawing(item))
            .map(drawing -> side -> drawing.square(texts, side)),
        stored.similar(),
        Optional.ofNullable(model)
            .filter(any -> item.boxes() == null)
            .flatMap(name -> ExplainableItem.of(name, item)));
  }

  /** The file and the line that the user knows, or else the position in the dataset. */
  private static String name(Translations texts, ItemList.Item stored) {
    Long line = stored.item().line();
    String file = stored.item().file();
    if (line != null) {
      // Programs that show line numbers do not group their digits.
      return file == null
          ? texts.get("result.item.line", line.toString())
          : texts.sentences().get("fault.line", file, line.toString());
    }
    String split = texts.find("datasets.part." + stored.split()).orElse(stored.split());
    return file != null ? file : texts.get("result.item.position", split, stored.index() + 1);
  }
}
