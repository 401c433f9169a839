package io.trainyard.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PolledInputTest {
  @Test
  void endsWhenTheParentSendsAByteAndDoesNotReadIt() throws IOException {
    InputStream fromParent = new ByteArrayInputStream(new byte[1]);

    assertThat(new PolledInput(fromParent, () -> true).read()).isEqualTo(-1);
    assertThat(fromParent.available()).isEqualTo(1);
  }

  @Test
  void endsOnlyWhenASilentParentHasExited() throws IOException {
    AtomicInteger looks = new AtomicInteger();

    int read =
        new PolledInput(InputStream.nullInputStream(), () -> looks.incrementAndGet() < 3).read();

    assertThat(read).isEqualTo(-1);
    assertThat(looks).hasValue(3);
  }
}
