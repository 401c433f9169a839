package io.trainyard.node.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.RecordingSample;
import io.trainyard.contract.detection.DetectionRates;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.AssessedItem.Place;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ThresholdCurve;
import io.trainyard.contract.telemetry.Metric;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The content of reports with every section, in which a test chooses all texts and numbers. */
record SampleReports(Supplier<String> text, Supplier<Double> number) {
  ReportContent content(boolean ofNumbers) throws IOException {
    ObjectNode run = golden(Route.RUN).put("name", text.get()).put("dataset", text.get());
    ((ObjectNode) run.get("hyperparameters")).put("fromNewerVersion", text.get());
    ObjectNode result =
        ((ObjectNode) run.get("result")).put("modelId", text.get()).put("bestEpoch", 2);
    result.set("confusion", Json.tree(Json.bytes(List.of(List.of(8, 2), List.of(0, 90)))));
    NumberErrors errors = new NumberErrors(100, 12_400, 15_000, 0.9, 41_000, List.of());
    if (ofNumbers) {
      result.set("testErrors", Json.tree(Json.bytes(errors)));
    }
    ObjectNode dataset = golden(Route.DATASET).put("name", text.get()).put("source", text.get());
    dataset.putArray("labels").add(text.get()).add(text.get());
    dataset.putArray("warnings").add(text.get());
    return new ReportContent(
        Json.read(Json.bytes(run), RunView.class),
        Json.read(Json.bytes(dataset), DatasetView.class),
        Json.read(Json.bytes(golden(Route.MODEL).put("threshold", 0.3)), ModelView.class),
        assessment(
            ofNumbers ? errors.estimate() : Estimate.ofAccuracy(0.98, 0.9, 100, 100), ofNumbers),
        List.of(epoch(1), epoch(2), epoch(3)),
        Json.read(Json.bytes(dataset), DatasetView.class).warnings());
  }

  /** Has the parts of the templates that {@link #content} leaves out. */
  ReportContent unusual() throws IOException {
    ObjectNode run = golden(Route.RUN);
    run.withObjectProperty("hyperparameters").put("folds", 5).put("trees", true);
    run.withObjectProperty("result").put("bestEpoch", 2);
    Steering steering = new Steering(SteerKey.LEARNING_RATE, 1, 1, Instant.EPOCH, null);
    run.putArray("steering").add(Json.tree(Json.bytes(steering)));
    RecordingSample recording =
        new RecordingSample(List.of(text.get()), 2, List.of(List.of(0f, 1f)));
    ItemSample sample =
        new ItemSample(text.get(), null, null, null, null, null, null, recording, null, null);
    List<AssessedItem> items =
        List.of(new AssessedItem(new Place("test", 3, sample), "1", "2", null, List.of(), null));
    Remedy inspect = new Remedy(Remedy.INSPECT, Map.of());
    Assessment assessment =
        Assessment.withoutVerdict(
            Estimate.ofAccuracy(0.5, 0.5, 100, 100),
            List.of(new Finding(FindingCode.WEAKER_MODEL.name(), List.of(), text.get(), inspect)),
            List.of(new ClassFigures(text.get(), 0, 0, 0, null, null, null, null, null)),
            null,
            List.of(),
            Collections.nCopies(16, new ColumnImportance(text.get(), number.get(), number.get())),
            ItemPage.of(items),
            new ItemPage(7, items),
            List.of());
    return new ReportContent(
        Json.read(Json.bytes(run), RunView.class),
        null,
        null,
        assessment,
        List.of(epoch(1)),
        List.of());
  }

  RunView runWithTags() throws IOException {
    return Json.read(Json.bytes(golden(Route.RUN).put("predict", "TAGS")), RunView.class);
  }

  /** A detector, with one picture that has a box of each outcome. */
  ReportContent detector() throws IOException {
    Estimate estimate =
        Estimate.ofAccuracy(0.8, 0, 40, 40)
            .withBoxes(new DetectionRates(0.5, 0.42, 200, 174, 12, 0.83, 0.91));
    ObjectNode run = golden(Route.RUN).put("predict", "BOXES");
    run.withObjectProperty("result").putPOJO("estimate", estimate).putArray("confusion");
    List<ObjectBox> boxes =
        Stream.of(ObjectBox.FOUND, ObjectBox.MISSED, ObjectBox.INVENTED)
            .map(outcome -> new ObjectBox(text.get(), 0.9, 0.1, 0.2, 0.3, 0.4, outcome))
            .toList();
    Assessment assessment =
        Assessment.withoutVerdict(
            estimate,
            List.of(),
            List.of(
                new ClassFigures(text.get(), 200, 174, 186, 0.935, 0.87, null, null, null)
                    .withAp50(0.8)),
            null,
            List.of(),
            List.of(),
            ItemPage.of(
                List.of(new AssessedItem(item(1, "AAAA").place(), "", "", null, List.of(), boxes))),
            ItemPage.EMPTY,
            List.of());
    return new ReportContent(
        Json.read(Json.bytes(run), RunView.class),
        null,
        null,
        assessment,
        List.of(epoch(1), epoch(2)),
        List.of());
  }

  /** Two series, each with one backtest. */
  ReportContent forecast() throws IOException {
    ReportContent numbers = content(true);
    List<PredictedNumber> steps = Collections.nCopies(2, new PredictedNumber(2, 1, 3));
    Supplier<ForecastChart> chart =
        () ->
            new ForecastChart(
                text.get(),
                Stream.generate(text).limit(6).toList(),
                List.of(1.0, 2.0, number.get(), 4.0),
                new ForecastChart.Part(4, steps),
                List.of(new ForecastChart.Part(2, steps)));
    Estimate estimate =
        Objects.requireNonNull(numbers.assessment().estimate())
            .withSpan(new ForecastSpan(2, "day", "week", 1, null));
    Assessment assessment =
        new Assessment(
            estimate,
            List.of(),
            List.of(),
            null,
            List.of(),
            List.of(),
            ItemPage.EMPTY,
            ItemPage.EMPTY,
            List.of(),
            null,
            List.of(),
            List.of(),
            List.of(chart.get(), chart.get()),
            List.of(),
            null);
    ObjectNode run = (ObjectNode) Json.tree(Json.bytes(numbers.run()));
    run.withObjectProperty("result").putPOJO("estimate", estimate);
    return new ReportContent(
        Json.read(Json.bytes(run), RunView.class),
        numbers.dataset(),
        numbers.model(),
        assessment,
        numbers.epochs(),
        List.of());
  }

  private Assessment assessment(@Nullable Estimate estimate, boolean ofNumbers) {
    AssessedItem both = item(1, "AAAA");
    return Assessment.withoutVerdict(
        estimate,
        List.of(
            new Finding(
                text.get(),
                List.of(),
                text.get(),
                Remedy.cloneWith(Map.of(text.get(), text.get())))),
        ofNumbers
            ? List.of()
            : List.of(
                new ClassFigures(text.get(), 10, 8, 8, 1.0, 0.8, null, null, null),
                new ClassFigures(text.get(), 90, 90, 92, 0.978, 1.0, null, null, null)),
        ofNumbers ? null : curve(),
        ofNumbers
            ? Stream.generate(() -> new NumberErrors.Point(number.get(), number.get()))
                .limit(3)
                .toList()
            : List.of(),
        List.of(new ColumnImportance(text.get(), number.get(), number.get())),
        ItemPage.of(List.of(both)),
        ItemPage.of(List.of(both, item(2, text.get()))),
        List.of());
  }

  private ThresholdCurve curve() {
    return new ThresholdCurve(
        text.get(),
        text.get(),
        0.9,
        0.8,
        List.of(
            new ThresholdCurve.Point(0.3, 0.9, 0.25, 0.1, 0.9),
            new ThresholdCurve.Point(0.5, 0.5, 0.75, 0.5, 0.8)));
  }

  private AssessedItem item(long line, String png) {
    ItemSample sample =
        new ItemSample(
            text.get(),
            png,
            null,
            null,
            text.get(),
            line,
            Map.of(text.get(), text.get()),
            null,
            null,
            null);
    Place place = new Place("test", line, sample);
    return new AssessedItem(
        place, text.get(), text.get(), 0.9, List.of(place, new Place(text.get(), 0, null)), null);
  }

  private Metric.Epoch epoch(int epoch) {
    return new Metric.Epoch(
        "r",
        1,
        epoch,
        "w",
        epoch,
        3,
        epoch,
        number.get(),
        number.get(),
        number.get(),
        1,
        1,
        Instant.EPOCH,
        number.get());
  }

  private static ObjectNode golden(Route route) throws IOException {
    return (ObjectNode) Json.tree(Golden.answer(route).orElseThrow());
  }
}
