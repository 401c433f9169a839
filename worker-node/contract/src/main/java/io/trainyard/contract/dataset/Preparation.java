package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.forecast.Horizon;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How an item is made from what a person has: a row, a picture or a recording. It is determined
 * once, when a dataset is read. The dataset and its models store it, so that a prediction gives the
 * network the same numbers as the training.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = TablePreparation.class, name = "table"),
  @JsonSubTypes.Type(value = PicturePreparation.class, name = "picture"),
  @JsonSubTypes.Type(value = SeriesPreparation.class, name = "series"),
  @JsonSubTypes.Type(value = ForecastPreparation.class, name = "forecast"),
  @JsonSubTypes.Type(value = SoundPreparation.class, name = "sound"),
})
public sealed interface Preparation
    permits TablePreparation,
        PicturePreparation,
        SeriesPreparation,
        ForecastPreparation,
        SoundPreparation {

  /** Returns null unless the label is a number. */
  @Nullable NumberLabel numberLabel();

  /** Returns this preparation with another scale for its label, which must be a number. */
  Preparation withNumberLabel(NumberLabel scale);

  /** Returns null unless the label is tags. */
  default @Nullable TagLabel tagLabel() {
    return null;
  }

  /** Returns null unless the label is boxes. */
  default @Nullable BoxLabel boxLabel() {
    return null;
  }

  /** Whether a model has the latest values of its data, and so answers without being given any. */
  default boolean containsHistory() {
    return false;
  }

  /** Returns how many columns are inputs; null unless the items are rows. */
  default @Nullable Integer learnedColumnCount() {
    return null;
  }

  /** How far a model forecasts; null if it does not. */
  default @Nullable Horizon forecastHorizon() {
    return null;
  }

  /** What a folder stands for when a model is asked about it. */
  enum FolderUse {
    /** Each file in it is an item. */
    ITEM_FILES,
    /** It is sent as a whole, like an archive, and the master finds the items in it. */
    WHOLE,
    /** The items are the rows of one file. */
    NONE
  }

  FolderUse folderUse();

  /** Returns whether a column, whose cells a dataset keeps, is neither an input nor the label. */
  default boolean leavesOut(String column) {
    return false;
  }

  /** Returns the text columns that are inputs. */
  default List<TextColumn> texts() {
    return List.of();
  }

  /** The table of texts, if an item is one text and nothing else, so that a file can be one. */
  default Optional<TablePreparation> textFileTable() {
    return Optional.empty();
  }

  /** Returns this table if one of its inputs is a category. */
  default Optional<TablePreparation> tableWithCategories() {
    return Optional.empty();
  }

  /** Returns whether a table can hold its pictures, one in each row. */
  default boolean takesPicturesInTables() {
    return false;
  }

  /** Returns whether its pictures were read from a table. */
  default boolean hasPicturesOfTable() {
    return false;
  }

  /** Those columns of a table of answers that tell best which row is which, the best first. */
  default List<String> namingColumns(List<String> answered) {
    return List.of();
  }

  /** The columns with times that the master writes into a table of answers. */
  default Set<String> timeColumns() {
    return Set.of();
  }
}
