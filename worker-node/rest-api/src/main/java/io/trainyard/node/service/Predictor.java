package io.trainyard.node.service;

import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.score.SimilarPictures;
import io.trainyard.data.kind.Item;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Classifies items with stored models. A model is named by a run's id or name, a label, a model's
 * id, or a unique prefix of an id. Blocking; failures are TrainyardExceptions.
 */
public interface Predictor {

  /**
   * Classifies an item with a trained model, or with the newest checkpoint of a run that still
   * trains.
   */
  Prediction predict(String model, Item item);

  /**
   * How items are read and answered. In strict mode, each row that would have notes is refused.
   *
   * @param threshold the lowest probability of a detector's boxes; null for the model's own
   */
  record RowOptions(
      boolean strict,
      DateOrder dates,
      @Nullable Double threshold,
      @Nullable TextEncoding encoding) {}

  Predictor reading(RowOptions options);

  /** Returns the positions of the training pictures that are most like an item. */
  SimilarPictures nearest(String model, Item item);

  /**
   * Finds the parts of a picture, or the words of a row, that decide the answer.
   *
   * @param label the class or tag to explain; null for the model's answer
   * @param step the step after which to stop, from 1
   */
  Explanation explain(String model, Item item, @Nullable String label, int step) throws IOException;

  /** Returns what each layer of the model's first network makes of an item. */
  LayerImages activations(String model, Item item);

  /** Returns the filters of the layer that receives a picture. */
  LayerImages filters(String model);

  /** Returns a sound file as the model hears it. */
  HeardClip clip(String model, byte[] file);

  /** Returns what the model needs for a prediction. */
  ModelInputs inputs(String model);

  /**
   * Returns some test items of one class to which the model gives the same or another class.
   *
   * @param actual number of the class of the items, from 0
   * @param predicted number of the class that the model gives them, from 0
   */
  SampleList testItems(String model, int actual, int predicted) throws IOException;

  /**
   * Classifies many items and hands on each prediction at once, so that memory does not grow with
   * their number.
   *
   * @param top how many classes each prediction has at most
   * @return the properties of the model and notes on the input, without predictions
   */
  PredictionList predictAll(String model, Items items, int top, PredictionReceiver receiver)
      throws IOException;

  /** Many items, which are read while others are classified. */
  sealed interface Items {
    record Listed(Class<? extends Item> kind, ItemReader reader) implements Items {}

    /**
     * The rows of a table.
     *
     * @param scratch a folder for temporary files, which the caller deletes
     */
    record Table(UploadedFile file, Path scratch) implements Items {}
  }

  interface ItemReader {
    /** Returns the next item; empty after the last one. */
    Optional<ReadItem> next() throws IOException;
  }

  /**
   * An item that can be converted when its turn has come.
   *
   * @param name of its file, or its number from 1
   * @param bytes about how much memory its input takes; 0 if it is on disk
   */
  record ReadItem(String name, long bytes, ItemSource source) {
    public Item content() throws IOException {
      return source.read();
    }
  }

  /** Any thread may call it. Throws a TrainyardException if this single item is not valid. */
  interface ItemSource {
    Item read() throws IOException;
  }

  /** Receives the predictions for many items in their order. */
  interface PredictionReceiver {
    /** Called once, before the first prediction, with the names of the columns of each item. */
    void begin(List<String> columns, LabelType label) throws IOException;

    /** Returns whether it wants the total of each series of a forecast, in place of its steps. */
    default boolean onlyTotals() {
      return false;
    }

    /**
     * Receives a prediction.
     *
     * @param cells the item's original cells, one for each column
     */
    void add(List<String> cells, ItemPrediction prediction) throws IOException;

    /**
     * Adds a prediction in two parts. Several threads may call this at once; the results run in
     * order.
     */
    default Delivery format(List<String> cells, ItemPrediction prediction) {
      return () -> add(cells, prediction);
    }
  }

  /** Hands on a prediction that is formatted already. */
  interface Delivery {
    void run() throws IOException;
  }
}
