package io.trainyard.client.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MappingIterator;
import io.trainyard.client.ClientConfig;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.system.http.HttpAttempt;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the first node that can be reached, starting with the one that answered last. A
 * request that may have arrived is sent to another node only if it is repeatable. Blocking and
 * thread-safe.
 */
public final class Calls {
  private static final int MAX_PROBLEM_BYTES = 64 * 1024;

  private final NodeConnections connections;
  private final ClientConfig config;
  private final NodeCheck check;
  private final @Nullable String userAgent;
  private final VersionCheck versions = new VersionCheck();
  private final AtomicInteger newest = new AtomicInteger();

  /** Sends requests only to nodes that pass the check. */
  public Calls(ClientConfig config, NodeCheck check) {
    this(NodeConnections.of(config), config, check, null);
  }

  private Calls(
      NodeConnections connections,
      ClientConfig config,
      NodeCheck check,
      @Nullable String userAgent) {
    this.userAgent = userAgent;
    this.connections = connections;
    this.config = config;
    this.check = check;
  }

  public boolean hasTokenOfPerson() {
    return config.token().startsWith(Person.TOKEN_PREFIX);
  }

  /** The same calls with this value in the header User-Agent. */
  public Calls withUserAgent(String name) {
    return new Calls(connections, config, check, name);
  }

  /**
   * Sends the request and reads the answer's JSON.
   *
   * @throws TrainyardException if the answer is a problem or no node answers
   */
  public <T> T json(Call call, Class<T> type) {
    return read(call, bytes(call), type);
  }

  /** Like {@link #json}, but also accepts the usual body with status 503, which means DOWN. */
  public <T> T jsonEvenIfDown(Call call, Class<T> type) {
    Answer answer = exchange(call, Answer::of);
    boolean down =
        answer.head().code() == 503 && Refusal.hasType(answer.head(), "application/json");
    return read(call, down ? answer : accepted(call, answer), type);
  }

  /**
   * Sends the request and passes on each element of an array in the answer, with one of them in
   * memory at a time.
   *
   * @param field name of the array, a field of the answer
   */
  public <T> void forEach(Call call, String field, Class<T> type, Consumer<T> action) {
    Response answer = open(call);
    try (InputStream body = answer.body().byteStream()) {
      MappingIterator<T> elements = Json.elements(body, field, type);
      while (elements.hasNextValue()) {
        action.accept(elements.nextValue());
      }
    } catch (JsonProcessingException e) {
      throw foreign(call, answer, e);
    } catch (IOException e) {
      throw ConnectionFailures.interrupted(call, Refusal.origin(answer), e);
    }
  }

  public String text(Call call) {
    return new String(bytes(call).body(), java.nio.charset.StandardCharsets.UTF_8);
  }

  /** Sends a request whose answer has no body. */
  public void done(Call call) {
    bytes(call);
  }

  private Answer bytes(Call call) {
    return accepted(call, exchange(call, Answer::of));
  }

  private static Answer accepted(Call call, Answer answer) {
    if (!answer.head().isSuccessful()) {
      throw Refusal.of(call, answer.head(), answer.body());
    }
    return answer;
  }

  /**
   * Sends the request and returns the answer before its body is read. The caller closes it.
   *
   * @throws TrainyardException if the answer is a problem or no node answers
   */
  public Response open(Call call) {
    return exchange(
        call,
        answer -> {
          if (answer.isSuccessful()) {
            return answer;
          }
          try (answer) {
            answer
                .body()
                .source()
                .timeout()
                .timeout(config.callTimeout().toMillis(), TimeUnit.MILLISECONDS);
            throw Refusal.of(call, answer, answer.peekBody(MAX_PROBLEM_BYTES).bytes());
          }
        });
  }

  /**
   * Sends the request and passes any answer to the reader, including errors.
   *
   * @throws TrainyardException MASTER_UNAVAILABLE if no node can be reached; OUTCOME_UNKNOWN if a
   *     request that is not repeatable was sent but not answered
   */
  private <T> T exchange(Call call, Reader<T> reader) {
    @Nullable IOException failure = null;
    @Nullable TrainyardException refused = null;
    int first = newest.get();
    int nodes = config.addresses().size();
    for (int i = 0; i < nodes; i++) {
      int index = (first + i) % nodes;
      URI node = config.addresses().get(index);
      try {
        check.check(node);
      } catch (TrainyardException e) {
        refused = e;
        continue;
      }
      HttpAttempt attempt = connections.attemptFor(call);
      try {
        Request.Builder request = request(call, node);
        Duration timeout = call.timeout().orElse(config.callTimeout());
        if (versions.needsProbe(call, node)) {
          probe(node, Collections.min(List.of(timeout, config.callTimeout())));
        }
        Response answer = attempt.send(request, timeout);
        versions.verify(node, answer);
        newest.set(index);
        return reader.read(answer);
      } catch (IOException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw new TrainyardException(
              ErrorCode.OUTCOME_UNKNOWN, "The wait for " + node + " was interrupted.", e);
        }
        if (config.fingerprint() != null
            && ConnectionFailures.hasCause(e, CertificateException.class)) {
          refused = Denial.OTHER_CERTIFICATE.of(ErrorCode.UNAUTHORIZED, node.getAuthority());
        } else if (!call.repeatable() && attempt.wasConnected()) {
          throw ConnectionFailures.unanswered(call, node, e);
        }
        failure = e;
      }
    }
    if (refused != null) {
      throw refused;
    }
    throw ConnectionFailures.unreachable(call, config, failure);
  }

  /** Learns the version of a node from a request that changes nothing. */
  private void probe(URI node, Duration timeout) throws IOException {
    Call health = Call.of(Route.HEALTH);
    try (Response answer =
        connections.attemptFor(health).send(request(health, node).head(), timeout)) {
      versions.verify(node, answer);
    }
  }

  private Request.Builder request(Call call, URI node) {
    Call named = userAgent == null ? call : call.header("User-Agent", userAgent);
    try {
      return named.at(node, config.token());
    } catch (IllegalArgumentException e) {
      // For example, a token or a key with characters that a header cannot hold.
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "The request cannot be sent: " + e.getMessage() + ".", e);
    }
  }

  private static <T> T read(Call call, Answer answer, Class<T> type) {
    try {
      return Json.read(answer.body(), type);
    } catch (IOException e) {
      throw foreign(call, answer.head(), e);
    }
  }

  private static TrainyardException foreign(Call call, Response answer, IOException cause) {
    return new TrainyardException(
        ErrorCode.INTERNAL,
        Refusal.origin(answer)
            + " answered "
            + call
            + " with something that is not from Trainyard; is another program listening there?",
        cause);
  }

  private interface Reader<T> {
    T read(Response answer) throws IOException;
  }

  /** An answer whose body has been read. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Answer(Response head, byte[] body) {
    static Answer of(Response response) throws IOException {
      return new Answer(response, response.body().bytes());
    }
  }
}
