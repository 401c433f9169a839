package io.trainyard.store.cassandra.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.session.ProgrammaticArguments;
import com.datastax.oss.driver.internal.core.context.DefaultDriverContext;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class TunnelAddressTranslatorTest {
  private static final InetSocketAddress FIRST = new InetSocketAddress("127.0.0.3", 9042);
  private static final InetSocketAddress SECOND = new InetSocketAddress("127.0.0.2", 9142);
  private static final InetSocketAddress ANNOUNCED = new InetSocketAddress("172.18.0.5", 9142);

  @Test
  void aNodeInAContainerIsReachedThroughTheTunnel() {
    assertThat(translated(ANNOUNCED, FIRST, SECOND)).isEqualTo(SECOND);
  }

  @Test
  void otherNodesKeepTheirAddresses() {
    assertThat(translated(SECOND, FIRST, SECOND)).isEqualTo(SECOND);
    assertThat(translated(ANNOUNCED, SECOND)).isEqualTo(ANNOUNCED);
    assertThat(translated(ANNOUNCED, SECOND, new InetSocketAddress("127.0.0.3", 9142)))
        .isEqualTo(ANNOUNCED);
    assertThat(
            translated(
                ANNOUNCED,
                InetSocketAddress.createUnresolved("cassandra-1", 9042),
                InetSocketAddress.createUnresolved("cassandra-2", 9142)))
        .isEqualTo(ANNOUNCED);
  }

  private static InetSocketAddress translated(
      InetSocketAddress announced, InetSocketAddress... contactPoints) {
    CassandraSettings settings =
        new CassandraSettings(List.of(contactPoints), "dc1", 2, null, false);
    try (DriverConfigLoader config = CassandraDriverConfig.loader(settings)) {
      return new DefaultDriverContext(config, ProgrammaticArguments.builder().build())
          .getAddressTranslator()
          .translate(announced);
    }
  }
}
