package io.trainyard.desktop.page.result;

import io.trainyard.contract.score.ItemPage;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.page.change.DatasetChanges;
import io.trainyard.desktop.text.Translations;
import javafx.scene.Node;
import javafx.scene.control.Button;

/** The beginning of a ranked list of items, and a button for more. Use it on the JavaFX thread. */
final class RankedItemsView {
  private final Translations texts;
  private final String key;
  private final Button more;
  private final AssessedItemsView items;

  /**
   * Creates the view.
   *
   * @param key of the sentence that explains the list
   */
  RankedItemsView(ResultViewModel viewModel, DatasetChanges changes, String key) {
    this.texts = changes.context().texts();
    this.key = key;
    this.more = Buttons.of(texts.get("result.more"), viewModel::loadMoreItems);
    more.getStyleClass().add("small");
    more.disableProperty().bind(viewModel.busy());
    more.managedProperty().bind(more.visibleProperty());
    this.items = new AssessedItemsView(changes, texts.get("result.tab." + key), more);
  }

  void focusFirst() {
    items.focusFirst();
  }

  Node node() {
    return items;
  }

  /**
   * Shows the loaded items.
   *
   * @param all how many such items there are, of which the model may keep fewer; 0 if not known
   */
  void show(ItemPage page, long all) {
    more.setVisible(page.items().size() < page.total());
    int shown = page.items().size();
    String sentence =
        all < page.total()
            ? texts.get("result.list.worst", shown)
            : texts.get("result.list." + key, shown, all);
    String kept = all > page.total() ? " " + texts.get("result.list.kept", page.total()) : "";
    items.show(sentence + kept, page.items());
  }
}
