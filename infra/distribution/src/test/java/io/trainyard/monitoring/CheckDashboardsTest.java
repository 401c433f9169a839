package io.trainyard.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trainyard.acceptance.ShellCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** check-dashboards.py, with a server that answers as Prometheus does. */
class CheckDashboardsTest {

  @TempDir Path secrets;

  @Test
  void listsTheQueriesWithoutANumber() throws IOException {
    String python = OptionalTool.orSkip("python3", "python3").toString();
    Files.writeString(secrets.resolve("service-password"), "secret\n");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/api/v1/query", CheckDashboardsTest::answer);
    server.start();
    String port = String.valueOf(server.getAddress().getPort());
    long all = PromQlExpression.all().stream().filter(PromQlExpression::shown).count();

    try {
      ShellCommand.Result result =
          ShellCommand.run(
              InfraFiles.MONITORING,
              Map.of("SECRETS_DIR", secrets.toString(), "PROMETHEUS_PORT", port),
              List.of(python, "check-dashboards.py"));

      assertThat(result.out())
          .as(result.err())
          .contains("Training / Loss: no data", "Training / Epoch: no finite value")
          .contains((all - 2) + " of " + all + " queries return data.");
      assertThat(result.exitCode()).isOne();
    } finally {
      server.stop(0);
    }
  }

  /** No series for the loss and for a query that still has a variable, and NaN for the epoch. */
  private static void answer(HttpExchange exchange) throws IOException {
    String request =
        URLDecoder.decode(new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8);
    String value = request.contains("trainyard_run_epoch") ? "NaN" : "0";
    boolean empty = request.contains("trainyard_run_loss") || request.contains("$");
    String body =
        "{\"data\": {\"result\": ["
            + (empty
                ? ""
                : "{\"value\": [1, \"%1$s\"], \"values\": [[1, \"%1$s\"]]}".formatted(value))
            + "]}}";
    exchange.sendResponseHeaders(200, body.length());
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }
}
