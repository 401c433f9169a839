package io.trainyard.client.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import io.trainyard.client.ClientConfig;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.compat.NewerJson;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.cert.CertificateException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the first node that can be reached, starting with the one that answered last. A
 * request that may have arrived is sent to another node only if it is repeatable. Blocking and
 * thread-safe.
 */
public final class Calls {
  private final HttpClient http;
  private final ClientConfig config;
  private final NodeCheck check;
  private final @Nullable String userAgent;
  private final AtomicInteger newest = new AtomicInteger();

  public Calls(HttpClient http, ClientConfig config) {
    this(http, config, node -> {});
  }

  /** Sends requests only to nodes that pass the check. */
  public Calls(HttpClient http, ClientConfig config, NodeCheck check) {
    this(http, config, check, null);
  }

  private Calls(HttpClient http, ClientConfig config, NodeCheck check, @Nullable String userAgent) {
    this.userAgent = userAgent;
    this.http = http;
    this.config = config;
    this.check = check;
  }

  public boolean hasTokenOfPerson() {
    return config.token().startsWith(Person.TOKEN_PREFIX);
  }

  /** The same calls with this value in the header User-Agent. */
  public Calls withUserAgent(String name) {
    return new Calls(http, config, check, name);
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
    HttpResponse<byte[]> answer = exchange(call, BodyHandlers.ofByteArray());
    if (answer.statusCode() == 503 && Refusal.hasType(answer, "application/json")) {
      return read(call, answer, type);
    }
    return read(call, accepted(call, answer), type);
  }

  /**
   * Sends the request and passes on each element of an array in the answer, with one of them in
   * memory at a time. Leaves out those of an unknown subtype.
   *
   * @param field name of the array, a field of the answer
   */
  public <T> void forEach(Call call, String field, Class<T> type, Consumer<T> action) {
    HttpResponse<InputStream> answer = exchange(call, BodyHandlers.ofInputStream());
    try (InputStream body = answer.body()) {
      if (answer.statusCode() >= 300) {
        throw Refusal.of(call, answer, body.readAllBytes());
      }
      MappingIterator<JsonNode> elements = Json.elements(body, field, JsonNode.class);
      while (elements.hasNextValue()) {
        JsonNode element = elements.nextValue();
        if (!NewerJson.isUnknown(element, type)) {
          action.accept(NewerJson.read(element, type));
        }
      }
    } catch (JsonProcessingException e) {
      throw foreign(call, answer, e);
    } catch (IOException e) {
      throw ConnectionFailures.interrupted(call, answer.uri(), e);
    }
  }

  public String text(Call call) {
    return new String(bytes(call).body(), java.nio.charset.StandardCharsets.UTF_8);
  }

  /** Sends a request whose answer has no body. */
  public void done(Call call) {
    bytes(call);
  }

  private HttpResponse<byte[]> bytes(Call call) {
    return accepted(call, exchange(call, BodyHandlers.ofByteArray()));
  }

  private static HttpResponse<byte[]> accepted(Call call, HttpResponse<byte[]> answer) {
    if (answer.statusCode() >= 300) {
      throw Refusal.of(call, answer, answer.body());
    }
    return answer;
  }

  /**
   * Sends the request and returns any answer, including errors.
   *
   * @throws TrainyardException MASTER_UNAVAILABLE if no node can be reached; OUTCOME_UNKNOWN if a
   *     request that is not repeatable was sent but not answered
   */
  public <T> HttpResponse<T> exchange(Call call, BodyHandler<T> handler) {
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
      try {
        HttpResponse<T> answer = send(call, node, handler);
        newest.set(index);
        return answer;
      } catch (ConnectException | HttpConnectTimeoutException e) {
        failure = e;
      } catch (IOException e) {
        if (config.fingerprint() != null
            && ConnectionFailures.hasCause(e, CertificateException.class)) {
          refused = Denial.OTHER_CERTIFICATE.of(ErrorCode.UNAUTHORIZED, node.getAuthority());
        } else if (!call.repeatable()
            && !ConnectionFailures.hasCause(e, SSLHandshakeException.class)) {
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

  private <T> HttpResponse<T> send(Call call, URI node, BodyHandler<T> handler) throws IOException {
    Call named = userAgent == null ? call : call.header("User-Agent", userAgent);
    try {
      return http.send(named.at(node, config.token(), config.callTimeout()), handler);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainyardException(
          ErrorCode.OUTCOME_UNKNOWN, "The wait for " + node + " was interrupted.", e);
    }
  }

  private static <T> T read(Call call, HttpResponse<byte[]> answer, Class<T> type) {
    try {
      return NewerJson.read(answer.body(), type);
    } catch (IOException e) {
      throw foreign(call, answer, e);
    }
  }

  private static TrainyardException foreign(Call call, HttpResponse<?> answer, IOException cause) {
    return new TrainyardException(
        ErrorCode.INTERNAL,
        answer.uri().resolve("/")
            + " answered "
            + call
            + " with something that is not from Trainyard; is another program listening there?",
        cause);
  }
}
