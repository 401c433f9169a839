package io.trainyard.data.extension.forecast;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.SeriesPreview;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.DataKind;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A table of series. People see its history, because its examples would tell them nothing. */
public record ForecastData(ForecastPreparation forecast) implements DataKind {
  private static final int DIGITS = 7;
  private static final int SHOWN_SERIES = 3;

  @Override
  public DatasetKind kind() {
    return DatasetKind.FORECAST;
  }

  @Override
  public List<String> columns() {
    return forecast.namingColumns(List.of());
  }

  /** Returns the latest values of the first series. */
  @Override
  public List<ItemSample> ownSamples() {
    int each = MAX_SAMPLES / Math.min(SHOWN_SERIES, forecast.history().size());
    return forecast.history().stream()
        .limit(SHOWN_SERIES)
        .map(Series::of)
        .flatMap(series ->
            LongStream.range(Math.max(series.first(), series.end() - each), series.end())
                .filter(time -> !Float.isNaN(series.valueAt(time)))
                .mapToObj(time ->
                    ItemSample.row(
                        Words.number(series.valueAt(time), DIGITS), cells(series, time))))
        .toList();
  }

  @Override
  public Optional<SeriesPreview> seriesPreview() {
    return Optional.ofNullable(SeriesPreviews.of(forecast));
  }

  /** The ids and the time, as {@link #columns} names them. */
  public List<String> cells(Series series, long time) {
    return Stream.concat(series.id().stream(), Stream.of(forecast.step().text(time))).toList();
  }

  @Override
  public ItemSample sample(String label, StoredItem item, int pictureSide) {
    return ItemSample.row(label, Collections.nCopies(columns().size(), ""));
  }

  @Override
  public Optional<String> importFault(DatasetManifest manifest) {
    boolean fits =
        manifest.numberFormat() == NumberFormat.FLOAT
            && forecast.scaling().inputs().size() == forecast.source().inputs().size()
            && manifest.itemShape().equals(List.of(PastFeatures.of(forecast).size()))
            && forecast.history().stream().allMatch(series -> Series.of(series).hasValue());
    return fits ? Optional.empty() : Optional.of("its examples do not fit its series");
  }

  /** A forecast needs a whole history, so there is nothing to make of single items. */
  @Override
  public ItemPreparer preparer(ItemShape shape) {
    return new ItemPreparer() {
      @Override
      public Preparation preparation() {
        return forecast;
      }

      @Override
      public void checkKind(Class<? extends Item> kind) {
        if (kind != Item.Row.class) {
          throw needsTable();
        }
      }

      @Override
      public PreparedItem prepare(Item item) {
        throw needsTable();
      }

      @Override
      public List<String> read(DatasetFile file, Path scratch, List<String> classes, ItemSink to) {
        throw needsTable();
      }
    };
  }

  private static TrainyardException needsTable() {
    return DatasetErrors.invalidItem(ReasonCode.FORECAST_NEEDS_TABLE);
  }
}
