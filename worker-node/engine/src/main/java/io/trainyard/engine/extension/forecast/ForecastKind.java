package io.trainyard.engine.extension.forecast;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.ForecastBlend;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Caveat;
import io.trainyard.data.extension.forecast.EndedSeries;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** Runs the backtests, and fits the ensemble weights and the prediction intervals to them. */
  @Override
  public Assessed assess(InferenceModel inference, Runnable cancelCheck) throws IOException {
    List<Series> all = forecast.history().stream().map(Series::of).toList();
    ForecastEnsemble ensemble = ForecastEnsemble.of(forecast, inference);
    List<Backtest> backtests = new Backtester(forecast, ensemble, cancelCheck).run(all);
    Map<String, Double> weights = EnsembleWeights.of(ensemble, backtests, Long.MAX_VALUE);
    ConformalIntervals intervals = new ConformalIntervals(forecast);
    Shock shock = Shock.among(intervals.meanResidualByOrigin(backtests)).orElse(null);
    ForecastBlend blend = blend(weights, shock == null ? backtests : shock.removedFrom(backtests));
    ForecastPreparation blended = forecast.withBlend(blend);
    ForecastCharts charts = new ForecastCharts(blended, blend.margins(), backtests);
    HorizonTotals horizonTotals = new HorizonTotals(blended);
    List<ForecastChart> drawn = new ArrayList<>();
    Map<List<String>, PredictedNumber> totals = new HashMap<>();
    new ForecastEnsemble(blended, ensemble.byName())
        .predict(
            charts.shown(EndedSeries.current(all, forecast)),
            (series, steps) -> {
              drawn.add(charts.of(series, steps));
              totals.put(series.id(), horizonTotals.of(series, steps).number());
            });
    BacktestMetrics metrics = new BacktestMetrics(blended, backtests);
    return new Assessed(
        blended,
        Assessment.ofForecast(
                metrics.estimate(),
                new ForecastFindings(blended, all, metrics).of(shock),
                metrics.members(weights),
                drawn,
                metrics.series(horizonTotals.areMeaningful() ? totals : Map.of()))
            .withCaveat(intervals.mostlyPaused(backtests) ? Caveat.AFTER_PAUSE : null),
        metrics.errors());
  }

  private ForecastBlend blend(Map<String, Double> weights, List<Backtest> withoutShock) {
    List<Double> margins = new ConformalIntervals(forecast).fitMargins(withoutShock);
    return new ForecastBlend(
        weights, margins, new HorizonTotals(forecast).fitWidthFraction(withoutShock, margins));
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
    ForecastEnsemble.of(forecast, inference)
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
