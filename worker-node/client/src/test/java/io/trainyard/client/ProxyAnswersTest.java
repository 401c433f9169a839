package io.trainyard.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyAnswersTest {
  private final StubNode proxy = new StubNode();

  @AfterEach
  void stop() {
    proxy.close();
  }

  @ParameterizedTest
  @CsvSource({
    "413, BODY_TOO_LARGE, refuses the size of the request. Raise its limit (client_max_body_size",
    "502, OUTCOME_UNKNOWN, gets no answer from the master",
    "503, MASTER_UNAVAILABLE, gets no answer from the master",
    "504, OUTCOME_UNKNOWN, Raise its time limit (proxy_read_timeout"
  })
  void aChangeFailsWithTheReasonOfTheProxy(int status, ErrorCode code, String words) {
    answerWith(status);
    String address = proxy.address() + "/";

    assertThatThrownBy(() -> proxy.client().runs().cancel("r-1"))
        .hasMessageStartingWith("The proxy at " + address + " answers " + status)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> {
              assertThat(e.code()).isEqualTo(code);
              assertThat(e.problem().codedReason())
                  .isEqualTo(CodedReason.of(ReasonCode.PROXY_ANSWER, address, status));
            });
  }

  @ParameterizedTest
  @ValueSource(ints = {502, 503, 504})
  void forAQuestionTheMasterIsUnavailable(int status) {
    answerWith(status);

    assertThatThrownBy(() -> proxy.client().cluster().health())
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.MASTER_UNAVAILABLE));
  }

  @Test
  void theLimitOfTheMasterIsNotBlamedOnAProxy() {
    proxy.on("/", exchange -> StubNode.problem(exchange, ErrorCode.BODY_TOO_LARGE, "Too large."));

    assertThatThrownBy(() -> proxy.client().runs().cancel("r-1")).hasMessage("Too large.");
  }

  private void answerWith(int status) {
    byte[] page = ("<html><h1>" + status + "</h1></html>").getBytes(UTF_8);
    proxy.on("/", exchange -> StubNode.answer(exchange, status, "text/html", page));
  }
}
