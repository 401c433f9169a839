package io.trainyard.localcluster.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SecretsTest {
  @Test
  void noSecretLooksLikeAnOption() {
    assertThat(Stream.generate(Secrets::random).limit(2_000))
        .allMatch(secret -> secret.matches("\\w[\\w-]{21}"));
  }
}
