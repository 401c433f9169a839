package io.trainyard.node.download;

import static org.awaitility.Awaitility.await;

import io.trainyard.system.thread.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** A web server or proxy on this computer, whose answers a test writes byte by byte. */
public final class ScriptedServer implements AutoCloseable {
  private static final Pattern RANGE = Pattern.compile("(?i)range: bytes=(\\d+)-");

  /** The line and the headers of each request. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Thread accepting = DaemonThreads.unstarted("scripted-server", this::acceptAll);
  private volatile Script script = exchange -> exchange.status(404);

  /** Answers a request. The connection ends afterwards. */
  @FunctionalInterface
  public interface Script {
    void answer(Exchange exchange) throws IOException;
  }

  /**
   * One request.
   *
   * @param number from 1
   */
  public record Exchange(int number, String request, Socket connection) {
    public int position() {
      Matcher range = RANGE.matcher(request);
      return range.find() ? Integer.parseInt(range.group(1)) : 0;
    }

    public void status(int status, String... headers) throws IOException {
      String head = "HTTP/1.1 " + status + " X\r\nConnection: close\r\n";
      write(
          (head
                  + Stream.of(headers).map(line -> line + "\r\n").collect(Collectors.joining())
                  + "\r\n")
              .getBytes(StandardCharsets.UTF_8));
    }

    public void write(byte[] bytes) throws IOException {
      connection.getOutputStream().write(bytes);
    }

    public void send(byte[] file) throws IOException {
      send(file, file.length);
    }

    /** Promises the requested part of the file, and sends at most some bytes of it. */
    public void send(byte[] file, int most) throws IOException {
      int from = position();
      if (from >= file.length) {
        status(416, "Content-Length: 0");
        return;
      }
      status(
          from == 0 ? 200 : 206,
          "Content-Length: " + (file.length - from),
          "Content-Range: bytes %d-%d/%d".formatted(from, file.length - 1, file.length));
      write(Arrays.copyOfRange(file, from, Math.min(file.length, from + most)));
    }

    /** Sends nothing until the client gives up. */
    public void stall() throws IOException {
      connection.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
  }

  public ScriptedServer() throws IOException {
    accepting.start();
  }

  public void answers(Script next) {
    script = next;
  }

  public String hostAndPort() {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket connection = socket.accept();
        DaemonThreads.start("scripted-answer", () -> serve(connection));
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(getClass()).debug("The server is closed", e);
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
      String request =
          in.lines().takeWhile(line -> !line.isEmpty()).collect(Collectors.joining("\n"));
      requests.add(request);
      script.answer(new Exchange(requests.size(), request, connection));
    } catch (IOException e) {
      LoggerFactory.getLogger(getClass()).debug("The client has left", e);
    }
  }

  /** The port takes connections until the thread that waits for one has noticed the close. */
  @Override
  public void close() throws IOException {
    socket.close();
    await().until(() -> !accepting.isAlive());
  }
}
