package io.trainyard.data.kind;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts the items of one request to numbers and texts, as for the training of the model. Not
 * thread-safe.
 */
public interface ItemPreparer {
  /** How the model's items are made; null if it takes only their numbers. */
  @Nullable Preparation preparation();

  /** Returns a preparer for items whose dates have this order. */
  default ItemPreparer reading(DateOrder dates) {
    return this;
  }

  /** Throws INVALID_ITEM if the model needs another kind of item, such as a picture for a row. */
  void checkKind(Class<? extends Item> kind);

  /**
   * Converts an item of the right kind.
   *
   * @throws TrainyardException INVALID_ITEM or INVALID_REQUEST if it does not fit the model
   */
  PreparedItem prepare(Item item);

  /** Prepares an item in two parts. Several threads may call this at once, but not its results. */
  default ItemSink.PendingItem start(Item item) {
    return () -> prepare(item);
  }

  /** Converts a sound file to the clip that is predicted. Throws INVALID_ITEM if it cannot. */
  default HeardClip heard(byte[] file) {
    throw new TrainyardException(ErrorCode.INVALID_ITEM, "This model was not trained on sounds.");
  }

  /**
   * Reads a file with many items.
   *
   * @param scratch a folder for temporary files, which the caller deletes
   * @param classes the classes of the model
   * @return what a person should know about the file, one sentence each
   */
  List<String> read(DatasetFile file, Path scratch, List<String> classes, ItemSink sink)
      throws IOException;

  /** What a person should know about the items that were converted, one sentence each. */
  default List<String> notes() {
    return List.of();
  }
}
