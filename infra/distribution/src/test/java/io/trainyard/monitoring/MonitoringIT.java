package io.trainyard.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.OwnCluster;
import io.trainyard.acceptance.TestCluster;
import io.trainyard.faults.SmallDigitsDataset;
import io.trainyard.localcluster.ServiceKind;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Evaluates every expression of the dashboards and alerts in a real Prometheus. It scrapes a local
 * cluster that trains, with the configuration of the containers. Exporters serve recorded samples.
 */
@Tag("long")
@OwnCluster(OwnCluster.SHARED)
class MonitoringIT {
  private static final String RANGE = "20s";

  @TempDir static Path folder;

  private static TestCluster cluster;
  private static FakeExporters exporters;
  private static RealPrometheus prometheus;
  private static String run;

  @BeforeAll
  static void startPrometheusAndARun() throws IOException {
    Path program = OptionalTool.orSkip("prometheus", "prometheus");
    cluster = TestCluster.sharedCluster();
    exporters = new FakeExporters();
    prometheus = RealPrometheus.start(program, folder, config());
    await().until(prometheus::isReady);
    cluster.storeSmallDigits();
    run =
        json(cluster.post(
                "/send_task/mlp",
                Map.of("dataset", SmallDigitsDataset.NAME, "epochs", 10_000, "units", List.of(8))))
            .path("runId")
            .asText();
  }

  @AfterAll
  static void end() {
    if (run != null) {
      cluster.cancel(run);
    }
    if (prometheus != null) {
      prometheus.close();
    }
    if (exporters != null) {
      exporters.close();
    }
  }

  @Test
  void everySelectedSeriesExists() {
    List<String> selectors =
        PromQlExpression.all().stream().flatMap(PromQlExpression::selectors).distinct().toList();

    awaitEach(selectors, prometheus::has);
  }

  @Test
  void everyExpressionIsValidAndEveryPanelShowsData() {
    List<PromQlExpression> all = PromQlExpression.all();

    for (PromQlExpression expression : all) {
      JsonNode answer = prometheus.query(expression.textWithRange(RANGE));
      assertThat(answer.path("status").asText())
          .as("%s %s", expression, answer)
          .isEqualTo("success");
    }
    awaitEach(all.stream().filter(PromQlExpression::shown).toList(), MonitoringIT::shows);
  }

  @Test
  void anUnknownNameIsNotFound() {
    await().until(() -> prometheus.has("trainyard_workers"));

    assertThat(prometheus.has("trainyard_worker")).isFalse();
    assertThat(prometheus.query("sum by node (up)").path("status").asText()).isEqualTo("error");
  }

  /** Asks again only for what is missing, because each question is a query. */
  private static <T> void awaitEach(List<T> all, Predicate<T> found) {
    List<T> missing = new ArrayList<>(all);
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> {
          missing.removeIf(found);
          assertThat(missing).isEmpty();
        });
  }

  private static boolean shows(PromQlExpression expression) {
    return !prometheus.query(expression.textWithRange(RANGE)).at("/data/result").isEmpty();
  }

  /** The configuration of the containers, with other addresses and a shorter interval. */
  private static String config() {
    List<String> workers = cluster.services(ServiceKind.WORKER);
    String config =
        InfraFiles.text(InfraFiles.MONITORING.resolve("prometheus/prometheus.yml"))
            .replace("15s", "2s")
            .replace(
                "rule_files: [/etc/prometheus/alerts.yml]",
                "rule_files: [" + InfraFiles.ALERTS + "]")
            .replace("master:5000", authority(cluster.services(ServiceKind.MASTER).get(0)))
            .replace("worker-1:8000", authority(workers.get(0)))
            .replace("worker-2:9001", authority(workers.get(1)));
    return exporters.replaceAddresses(config);
  }

  private static String authority(String address) {
    return URI.create(address).getAuthority();
  }

  private static JsonNode json(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    return TestCluster.json(answer);
  }
}
