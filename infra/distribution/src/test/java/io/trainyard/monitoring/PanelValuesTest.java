package io.trainyard.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.trainyard.acceptance.ShellCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What panels show after ten minutes of given series. promtool evaluates their queries. */
class PanelValuesTest {
  private static final String CONTAINER =
      "%s{container_label_com_docker_compose_service='redis', name='%s-redis-1'}";

  private final Path promtool = OptionalTool.orSkip("promtool", "prometheus");

  @TempDir Path folder;

  @Test
  void theCacheHitRateStaysAfterTheWorkersHaveReadTheirData() throws IOException {
    assertShows(
        "Data path / Cache hit rate",
        Map.of("trainyard_cache_hits_total", "0 12x39", "trainyard_cache_misses_total", "0 12x39"),
        List.of(Map.of("{}", 0.5)));
  }

  /** The offset of trainyard.worker-start only says where a starting worker begins to read. */
  @Test
  void theLagHasPartitionsThatWereNeverReadAndOnlyGroupsThatRead() throws IOException {
    String lag = "kafka_consumergroup_lag{consumergroup='trainyard.%s', topic='%s', partition='0'}";
    String offset = "kafka_topic_partition_%s_offset{topic='trainyard.tasks', partition='0'}";

    assertShows(
        "Kafka / Lag by group",
        Map.of(
            lag.formatted("workers", "trainyard.tasks"),
            "-1x40",
            offset.formatted("current"),
            "14x40",
            offset.formatted("oldest"),
            "2x40",
            "kafka_consumergroup_members{consumergroup='trainyard.workers'}",
            "2x40",
            lag.formatted("history", "trainyard.logs"),
            "3x40",
            lag.formatted("worker-start", "trainyard.journal"),
            "900x40"),
        List.of(Map.of("{topic='trainyard.tasks'}", 12), Map.of("{topic='trainyard.logs'}", 3)));
  }

  /** The tests of the alerts then hold for the panels, too. */
  @Test
  void brokersAndLagAreThoseOfTheirAlerts() {
    assertThat(query("alert KafkaBrokersMissing"))
        .isEqualTo("(" + query("Kafka / Brokers") + ")<3");
    assertThat(query("alert KafkaConsumerLag").replace(">5", ""))
        .isEqualTo(query("Kafka / Lag by group"));
  }

  /** The first query of a panel or alert, without spaces. */
  private static String query(String where) {
    return queries(where).get(0).text().replace(" ", "");
  }

  private static List<PromQlExpression> queries(String where) {
    return PromQlExpression.all().stream().filter(query -> query.where().equals(where)).toList();
  }

  /** cAdvisor reports all containers of the host. */
  @Test
  void aServiceOfTheSameNameInAnotherProjectIsNotAdded() throws IOException {
    String memory = "container_memory_working_set_bytes";

    assertShows(
        "Hosts and containers / Container memory",
        Map.of(
            CONTAINER.formatted(memory, "trainyard"), "20x40",
            CONTAINER.formatted(memory, "shop"), "200x40"),
        List.of(Map.of("{name='trainyard-redis-1'}", 20, "{name='shop-redis-1'}", 200)));
    assertThat(PromQlExpression.all())
        .filteredOn(query -> query.shown() && query.text().contains("container_"))
        .hasSizeGreaterThan(1)
        .allMatch(query -> query.text().startsWith("sum by (name) "));
  }

  /**
   * @param series the values of each, in promtool's notation, 15 s apart
   * @param expected for each query of the panel, the value of each set of labels
   */
  private void assertShows(
      String panel, Map<String, String> series, List<Map<String, Number>> expected)
      throws IOException {
    List<PromQlExpression> queries = queries(panel);
    assertThat(queries).hasSameSizeAs(expected);
    List<?> checks =
        IntStream.range(0, queries.size())
            .mapToObj(i -> check(queries.get(i), expected.get(i)))
            .toList();
    List<?> input = pairs("series", "values", series);
    Map<String, ?> test =
        Map.of("interval", "15s", "input_series", input, "promql_expr_test", checks);
    new ObjectMapper().writeValue(folder.resolve("t.yml").toFile(), Map.of("tests", List.of(test)));

    ShellCommand.Result result =
        ShellCommand.run(folder, Map.of(), List.of(promtool.toString(), "test", "rules", "t.yml"));

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
  }

  private static Map<String, ?> check(PromQlExpression query, Map<String, Number> expected) {
    List<?> samples = pairs("labels", "value", expected);
    return Map.of("expr", query.textWithRange("1m"), "eval_time", "10m", "exp_samples", samples);
  }

  private static List<?> pairs(String key, String value, Map<String, ?> entries) {
    return entries.entrySet().stream()
        .map(entry -> Map.of(key, entry.getKey(), value, entry.getValue()))
        .toList();
  }
}
