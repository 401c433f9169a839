package io.trainyard.contract.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.detection.ObjectBox;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An item whose answer differs from its label.
 *
 * @param actual the class or number of its label, or its tags joined by "|"
 * @param predicted the prediction of a network that was not trained on it
 * @param probability of the predicted class; null for a number and for tags
 * @param similar for a picture, the training pictures that are most like it; only the first {@value
 *     Assessment#DEFAULT_ITEMS} items of a list have them
 * @param boxes the found, missed and invented objects, in fractions of the item's width and height;
 *     null unless the label is boxes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AssessedItem(
    Place place,
    String actual,
    String predicted,
    @Nullable Double probability,
    List<Place> similar,
    @Nullable List<ObjectBox> boxes) {

  public AssessedItem {
    Objects.requireNonNull(place);
    similar = List.copyOf(similar);
  }

  public AssessedItem withoutCells(List<String> columns) {
    ItemSample item = place.item() == null ? null : place.item().withoutCells(columns);
    return new AssessedItem(
        new Place(place.split(), place.index(), item),
        actual,
        predicted,
        probability,
        similar,
        boxes);
  }

  /**
   * An item of the model's dataset.
   *
   * @param split {@code training}, {@code validation} or {@code test}
   * @param index its position there, from 0
   * @param item null in a model file, and if the dataset has been removed
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Place(String split, long index, @Nullable ItemSample item) {
    public Place {
      Objects.requireNonNull(split);
    }
  }
}
