package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TrainingWork;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.chart.TickLabel;
import io.trainyard.desktop.text.Translations;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The figures by which the overview compares the layers, each with its scale. */
enum LayerFigure {
  GRADIENT,
  UPDATE,
  SPREAD,
  DEAD;

  static final AxisRange USUAL_UPDATE = new AxisRange(LayerStatistics.LOWEST_USUAL_UPDATE, 1e-2);

  private static final AxisRange UPDATES = new AxisRange(1e-6, 1);

  /** A shorter scale would make the small differences of a healthy network look alarming. */
  private static final int MIN_DECADES = 4;

  private static final int MAX_DECADES = 12;

  static AxisRange usualUpdate(RunView run) {
    return run.work() instanceof TrainingWork training
        ? new AxisRange(
            USUAL_UPDATE.from(),
            LayerStatistics.highestUsualUpdate(training.hyperparameters(), training.model()))
        : USUAL_UPDATE;
  }

  @Nullable Double of(LayerStatistics layer) {
    return switch (this) {
      case GRADIENT -> layer.gradient();
      case UPDATE -> layer.updateRatio();
      case SPREAD -> layer.activationDeviation();
      case DEAD -> layer.deadShare();
    };
  }

  /** Whether the figure shows what a finding says. */
  boolean isEvidenceOf(Finding finding) {
    List<FindingCode> codes =
        switch (this) {
          case GRADIENT ->
              List.of(
                  FindingCode.VANISHING_GRADIENTS,
                  FindingCode.SCRIPT_VANISHING_GRADIENTS,
                  FindingCode.SCRIPT_LAYER_DETACHED);
          case UPDATE ->
              List.of(
                  FindingCode.LEARNING_RATE_TOO_LOW,
                  FindingCode.LEARNING_RATE_TOO_HIGH,
                  FindingCode.SCRIPT_RATE_TOO_LOW,
                  FindingCode.SCRIPT_RATE_TOO_HIGH,
                  FindingCode.SCRIPT_LAYER_NOT_IN_OPTIMIZER);
          case SPREAD -> List.of(FindingCode.SCRIPT_INPUTS_UNSCALED);
          case DEAD -> List.of(FindingCode.DEAD_UNITS, FindingCode.SCRIPT_DEAD_UNITS);
        };
    // A finding about the rate names no layer if its steps are usual.
    return codes.stream().anyMatch(code -> code.name().equals(finding.code()))
        && !finding.values().contains("");
  }

  String title(Translations texts) {
    return texts.of("network.figure.", this);
  }

  /** How to read it, in one sentence. */
  String help(Translations texts) {
    return texts.of("network.help.", this);
  }

  String format(Translations texts, double value) {
    return this == DEAD ? texts.formats().percent(value) : TickLabel.brief(value, texts.locale());
  }

  /** One scale for the whole run, so that bars of different iterations can be compared. */
  ItemAxis axis(Translations texts, List<NetworkSample> samples) {
    AxisRange range =
        switch (this) {
          case DEAD -> new AxisRange(0, 1);
          case UPDATE -> UPDATES;
          case GRADIENT, SPREAD -> decades(samples);
        };
    List<Tick> ticks =
        Stream.of(range.from(), range.to()).map(at -> new Tick(at, format(texts, at))).toList();
    return new ItemAxis(title(texts), range, this != DEAD, ticks);
  }

  private AxisRange decades(List<NetworkSample> samples) {
    DoubleSummaryStatistics exponents =
        samples.stream()
            .flatMap(sample -> sample.layers().stream())
            .flatMap(layer -> Stream.ofNullable(of(layer)))
            .filter(value -> value > 0)
            .collect(Collectors.summarizingDouble(Math::log10));
    double top = exponents.getCount() == 0 ? 0 : Math.ceil(exponents.getMax());
    double span = Math.max(MIN_DECADES, Math.min(MAX_DECADES, top - exponents.getMin()));
    return new AxisRange(Math.pow(10, top - Math.ceil(span)), Math.pow(10, top));
  }
}
