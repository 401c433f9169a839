package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetricGroupTest {

  @Test
  void aScriptsOwnMetricsComeBeforeTheAutomaticOnes() {
    assertThat(MetricGroup.of(List.of("auto/lr", "auto/loss", "reward"), "auto/loss"))
        .flatMap(MetricGroup::names)
        .containsExactly("auto/loss", "reward", "auto/lr");
  }

  @Test
  void trainingAndValidationShareAChartAndTheLossComesFirst() {
    List<String> names =
        List.of(
            "lr",
            "val/top1",
            "val/top5",
            "train/top1",
            "val_loss",
            "train_loss_step",
            "epoch",
            "损失",
            "精度");

    assertThat(MetricGroup.of(names, "train_loss_step"))
        .map(MetricGroup::names)
        .containsExactly(
            List.of("train_loss_step", "val_loss"),
            List.of("train/top1", "val/top1"),
            List.of("val/top5"),
            List.of("lr"),
            List.of("epoch"),
            List.of("损失"),
            List.of("精度"));
  }

  @Test
  void everyNameGetsOneCurveWithAColourOfTheLegend() {
    Random random = new Random(1);
    List<String> parts = List.of("val", "train", "loss", "/", "_", "step", "A", "1", " ");
    List<String> names =
        Stream.generate(() ->
                random.ints(3, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining()))
            .distinct()
            .limit(500)
            .toList();

    List<MetricGroup> groups = MetricGroup.of(names, null);

    assertThat(groups).flatMap(MetricGroup::names).containsExactlyInAnyOrderElementsOf(names);
    assertThat(groups)
        .allMatch(group ->
            group.names().stream().allMatch(name -> group.colour(name) <= MetricGroup.MAX_CURVES));
  }

  @Test
  void theGainOfRanksIsOnTheFirstPage() {
    List<String> names =
        List.of("auto/loss", "auto/lr", "auto/rank0/waits", "auto/ranks/speed_up", "reward");

    assertThat(MetricGroup.of(names, "auto/loss"))
        .flatMap(MetricGroup::names)
        .startsWith("auto/loss", "reward", "auto/ranks/speed_up");
  }

  @Test
  void ranksHaveShortLabels() {
    List<String> names = List.of("auto/rank0/memory", "auto/rank12/memory");
    MetricGroup group = MetricGroup.of(names, null).getFirst();

    assertThat(names).map(group::label).containsExactly("rank0/memory", "12:");
  }
}
