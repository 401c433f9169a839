package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.extension.forecast.ForecastData;
import io.trainyard.data.extension.forecast.NewerHistory;
import io.trainyard.data.extension.forecast.Series;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.OnnxRefusedException;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.kind.InferenceModel;
import io.trainyard.engine.kind.ModelAdvice;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.kind.WholeTablePredictor;
import io.trainyard.engine.novelty.NoveltyFeatures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * The models of time series: a network on features of the past, in an ensemble with other
 * forecasters.
 */
public record ForecastKind(ForecastPreparation forecast)
    implements ModelKind, WholeTablePredictor, KindExport {

  @Override
  public ModelAdvice advice(DatasetView view, DatasetManifest manifest, IntSupplier workers) {
    return ModelAdvice.of(ModelAdvice.Approach.FROM_SCRATCH, ReasonCode.CHOSE_FOR_FORECAST)
        .beside(Encoder.CHRONOS_2);
  }

  @Override
  public boolean offers(Encoder.Input input, ItemShape item) {
    return input == Encoder.Input.SERIES;
  }

  @Override
  public double pretrainedSeconds() {
    return Backtester.maxForecasts(forecast) * PretrainedForecaster.seconds(forecast);
  }

  @Override
  public Folds folds() {
    return Folds.NEVER;
  }

  @Override
  public Optional<Embedding> embedding(ModelType model, Hyperparameters settings, ItemShape item) {
    return Optional.empty();
  }

  @Override
  public Optional<NoveltyFeatures> noveltyFeatures(ItemShape input, Optional<Embedding> embedding) {
    return Optional.empty();
  }

  @Override
  public Optional<String> shapeHint() {
    return Optional.of("Use an MLP for this forecast.");
  }

  @Override
  public Optional<WholeTablePredictor> wholeTablePredictor() {
    return Optional.of(this);
  }

  @Override
  public Assessed assess(InferenceModel inference, Runnable cancelCheck) throws IOException {
    return new ForecastAssessor(forecast).assess(inference, cancelCheck);
  }

  @Override
  public void predict(
      InferenceModel inference, DatasetFile table, Path scratch, PredictionSink sink)
      throws IOException {
    HorizonTotals totals = new HorizonTotals(forecast);
    if (sink.onlyTotals() && !totals.areMeaningful()) {
      throw WholeTablePredictor.withoutTotals();
    }
    NewerHistory history = NewerHistory.read(forecast, table, scratch, sink.dates());
    sink.begin(
        sink.onlyTotals()
            ? withTimes(forecast.source().idColumns(), "from", "to")
            : new ForecastData(forecast).columns(),
        history.notes());
    new ForecastPredictor(forecast, ForecastEnsemble.of(forecast, inference))
        .predict(history.series(), (series, steps) -> emit(series, steps, totals, sink));
  }

  private void emit(
      Series series, List<PredictedNumber> steps, HorizonTotals totals, PredictionSink sink)
      throws IOException {
    ForecastTotal total = totals.of(series, steps);
    if (sink.onlyTotals()) {
      sink.add(withTimes(series.id(), total.from(), total.to()), total.number());
      return;
    }
    ForecastData data = new ForecastData(forecast);
    for (int ahead = 0; ahead < steps.size(); ahead++) {
      sink.add(data.cells(series, series.end() + ahead), steps.get(ahead));
    }
    if (totals.areMeaningful()) {
      sink.total(total);
    }
  }

  private static List<String> withTimes(List<String> id, String from, String to) {
    return Stream.concat(id.stream(), Stream.of(from, to)).toList();
  }

  @Override
  public KindExport export(ItemShape item, Optional<Embedding> embedding) {
    return this;
  }

  @Override
  public Templates readme() {
    return Templates.beside(ForecastKind.class);
  }

  @Override
  public OnnxInputs onnx() {
    throw new OnnxRefusedException(CodedReason.of(ReasonCode.FORECAST_WITHOUT_ONNX).sentence());
  }
}
