package io.trainyard.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.Style;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.api.Version;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.score.RunChanges;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs commands in this JVM against an HTTP server whose routes the test defines. */
public final class CommandTestCluster implements ClusterAccess, AutoCloseable {
  public static final Instant NOW = Instant.parse("2026-11-23T21:00:00Z");

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Optional<String> workerFailure = Optional.empty();

  @Command(name = "trainyard")
  private static final class Root {}

  public CommandTestCluster() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(threads);
    server.start();
  }

  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  public CommandTestCluster on(String path, HttpHandler handler) {
    server.createContext(
        path,
        exchange -> {
          // A context takes all paths below it, so a run's details would get the run as an answer.
          String asked = exchange.getRequestURI().getPath();
          if (!asked.equals(path) && asked.endsWith("/network")) {
            json(exchange, 200, new RunNetwork("", List.of(), List.of(), List.of(), List.of()));
          } else if (!asked.equals(path) && asked.endsWith("/changes")) {
            json(exchange, 200, new RunChanges("", null, List.of()));
          } else {
            handler.handle(exchange);
          }
        });
    return this;
  }

  /** Answers with JSON. */
  public CommandTestCluster on(String path, Object body) {
    return on(path, exchange -> json(exchange, 200, body));
  }

  public CommandTestCluster refusing(String path, ErrorCode code, String detail) {
    return on(path, exchange -> refuse(exchange, code, detail));
  }

  public static void refuse(HttpExchange exchange, ErrorCode code, String detail)
      throws IOException {
    answer(exchange, code.status(), Problem.MEDIA_TYPE, Json.bytes(Problem.of(code, detail)));
  }

  /** Runs a command and returns its exit code. */
  public int run(String... words) {
    return run(TerminalOutput.of(console()), words);
  }

  /** Runs a command in a terminal without colours and returns its exit code. */
  public int runInTerminal(int columns, String... words) {
    return run(new TerminalOutput(console(), true, false, Style.PLAIN, () -> columns), words);
  }

  private Console console() {
    return new Console(
        Map.of(),
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        new BufferedReader(new StringReader("")),
        false);
  }

  private int run(TerminalOutput output, String... words) {
    Console console = output.console();
    CommandContext context = new CommandContext(output, this, Clock.fixed(NOW, ZoneOffset.UTC));
    Subcommands commands = new Subcommands();
    ClientCommands.addTo(commands, context);
    CommandLine program =
        commands.addTo(new CommandLine(new Root()), words.length == 0 ? "" : words[0]);
    CommandFailureHandler commandFailureHandler = new CommandFailureHandler(console, this);
    return program
        .setOut(console.writer())
        .setErr(console.errorWriter())
        .setExecutionExceptionHandler(commandFailureHandler)
        .setParameterExceptionHandler(commandFailureHandler)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .execute(words);
  }

  public String out() {
    return out.toString();
  }

  public List<String> lines() {
    return out().lines().toList();
  }

  public String err() {
    return err.toString();
  }

  @Override
  public TrainyardClient ensureUp(Console progress) {
    progress.print("Starting the default local cluster ...");
    return client();
  }

  @Override
  public TrainyardClient client() {
    return new TrainyardClient(
        ClientConfig.of(List.of(address()), "secret"),
        delay -> CompletableFuture.completedFuture(null));
  }

  @Override
  public OptionalLong memoryBytes() {
    return OptionalLong.of(2_900_000_000L);
  }

  public void failWorker(String sentence) {
    workerFailure = Optional.of(sentence);
  }

  @Override
  public Optional<String> workerFailure() {
    return workerFailure;
  }

  @Override
  public String token() {
    return "secret";
  }

  @Override
  public Path headerFile() {
    return Path.of("home", "auth-header");
  }

  public static void json(HttpExchange exchange, int status, Object body) throws IOException {
    answer(exchange, status, "application/json", Json.bytes(body));
  }

  public static void events(HttpExchange exchange, String text) throws IOException {
    answer(exchange, 200, "text/event-stream", text.getBytes(UTF_8));
  }

  private static void answer(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    exchange.getRequestBody().readAllBytes();
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.getResponseHeaders().set(Version.HEADER, Version.CURRENT.text());
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
