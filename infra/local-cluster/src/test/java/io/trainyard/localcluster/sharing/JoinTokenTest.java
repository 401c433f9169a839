package io.trainyard.localcluster.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JoinTokenTest {
  private static final JoinToken TOKEN =
      new JoinToken("jKxmzLeqeUD9gyV9mIQvpA", "aIfbwe5reuuYVSssGlPwjQ");

  @Test
  void acceptsBlanksAndLineBreaksAnywhere() {
    Random random = new Random(4);
    for (int round = 0; round < 200; round++) {
      StringBuilder copied = new StringBuilder(TOKEN.text());
      for (int i = random.nextInt(5); i >= 0; i--) {
        copied.insert(random.nextInt(copied.length() + 1), " \n\r\t".charAt(random.nextInt(4)));
      }
      assertThat(JoinToken.parse(copied.toString())).isEqualTo(TOKEN);
    }
  }

  @Test
  void refusesAnIncompleteToken() {
    for (String text : new String[] {"", TOKEN.secret(), TOKEN.text() + "x", "ä" + TOKEN.text()}) {
      assertThatThrownBy(() -> JoinToken.parse(text))
          .isInstanceOf(LocalClusterException.class)
          .hasMessageContaining("copy the whole line");
    }
  }

  @Test
  void doesNotShowTheSecretInLogs() {
    assertThat(TOKEN.toString()).doesNotContain(TOKEN.secret());
  }
}
