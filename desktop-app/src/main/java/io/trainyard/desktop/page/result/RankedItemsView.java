package io.trainyard.desktop.page.result;

import io.trainyard.contract.score.ItemPage;
import io.trainyard.desktop.control.Buttons;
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
  RankedItemsView(ResultViewModel viewModel, Translations texts, String key) {
    this.texts = texts;
    this.key = key;
    this.more = Buttons.of(texts.get("result.more"), viewModel::loadMoreItems);
    more.getStyleClass().add("small");
    more.disableProperty().bind(viewModel.busy());
    more.managedProperty().bind(more.visibleProperty());
    this.items = new AssessedItemsView(texts, texts.get("result.tab." + key), more);
  }

  Node node() {
    return items;
  }

  void show(ItemPage page) {
    more.setVisible(page.items().size() < page.total());
    items.show(texts.get("result.list." + key, page.items().size(), page.total()), page.items());
  }
}
