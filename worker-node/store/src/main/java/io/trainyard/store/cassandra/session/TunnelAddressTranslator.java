package io.trainyard.store.cassandra.session;

import com.datastax.oss.driver.api.core.addresstranslation.AddressTranslator;
import com.datastax.oss.driver.api.core.config.DriverOption;
import com.datastax.oss.driver.api.core.context.DriverContext;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;

/**
 * Cassandra nodes in containers announce addresses that mean nothing on a joined computer. Its
 * tunnel offers each node on a loopback address with the node's own port, so that is used instead.
 */
public final class TunnelAddressTranslator implements AddressTranslator {
  /** The contact points on loopback addresses, as {@code host:port}. */
  static final DriverOption ADDRESSES = () -> "advanced.address-translator.tunnel";

  private final List<URI> offered;

  /** The driver calls this constructor. */
  public TunnelAddressTranslator(DriverContext context) {
    List<String> addresses = context.getConfig().getDefaultProfile().getStringList(ADDRESSES);
    this.offered = addresses.stream().map(address -> URI.create("//" + address)).toList();
  }

  static List<String> onLoopback(List<InetSocketAddress> contactPoints) {
    return contactPoints.stream()
        .filter(point -> point.getHostString().matches("127(\\.\\d+){3}"))
        .map(point -> point.getHostString() + ":" + point.getPort())
        .toList();
  }

  @Override
  public InetSocketAddress translate(InetSocketAddress announced) {
    List<URI> same = offered.stream().filter(uri -> uri.getPort() == announced.getPort()).toList();
    // A single contact point can be one of several nodes that have the same port.
    return offered.size() > 1 && same.size() == 1
        ? new InetSocketAddress(same.get(0).getHost(), announced.getPort())
        : announced;
  }

  @Override
  public void close() {}
}
