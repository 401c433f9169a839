package io.trainyard.data.extension.forecast;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.extension.forecast.reshape.TableForms;
import io.trainyard.data.kind.ForecastTables;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableHead;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/** Decides whether an uploaded table holds series to forecast, and reads them. */
public final class ForecastTableReader implements ForecastTables {
  @Override
  public ParsedDataset readOrElse(TableHead head, Upload upload, IOSupplier<ParsedDataset> other)
      throws IOException {
    SeriesOptions series = upload.options().series();
    boolean rowsWanted = series.as() == SeriesOptions.ReadAs.TABLE;
    if (series.wantsForecast() || (!rowsWanted && ForecastDetection.isPlainSeries(head))) {
      return TableForms.read(head, upload);
    }
    try {
      return other.get();
    } catch (TrainyardException refusal) {
      if (!TableForms.isForecast(head, upload)) {
        throw refusal;
      }
      return TableForms.read(head, upload);
    }
  }

  @Override
  public Optional<DataWarning> hintForRows(
      TableHead head, Upload upload, @Nullable String number, Supplier<Optional<DataWarning>> other)
      throws IOException {
    return TableForms.hint(head, upload, number)
        .or(other)
        .or(() -> ForecastDetection.hint(head, upload.options(), number));
  }

  @Override
  public Optional<DataWarning> hintForRecordings(TableHead head, Upload upload) throws IOException {
    return ForecastDetection.hintForRecordings(head, upload);
  }

  @Override
  public void refuseAsRecordings(TableHead head) throws IOException {
    ForecastDetection.refuseAsRecordings(head);
  }
}
