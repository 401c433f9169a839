package io.trainyard.system.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TcpSocketTest {
  @Test
  void readsWhatLinuxWrites() {
    // Linux writes it like this on processors that store the lowest byte first.
    if (ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN) {
      assertThat(
              TcpSocket.parse(
                  "   3: 0100007F:18EB 0100007F:E888 01 00000000:00000000 00:00000000 00000000 "
                      + " 1000        0 9231 1 000000000cc32681 20 4 30 10 -1"))
          .isEqualTo(
              new TcpSocket(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), 6379),
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), 59528),
                  1,
                  1000,
                  9231));
    }
  }

  @Test
  void readsEverySocketThatItsFormatCanDescribe() throws UnknownHostException {
    Random random = new Random(11);
    for (int i = 0; i < 2_000; i++) {
      TcpSocket socket =
          new TcpSocket(
              address(random),
              address(random),
              1 + random.nextInt(12),
              random.nextInt(),
              random.nextLong());
      assertThat(TcpSocket.parse(line(random.nextInt(100_000), socket))).isEqualTo(socket);
    }
  }

  @Test
  void refusesDamagedLines() {
    Random random = new Random(12);
    String line = line(7, new TcpSocket(any(4), any(16), 1, 1000, 42));
    for (int i = 0; i < 2_000; i++) {
      int cut = random.nextInt(line.indexOf(" 1000 "));
      assertThatThrownBy(() -> TcpSocket.parse(line.substring(0, cut)))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void anIpv6SocketCanHaveAnIpv4Address() {
    byte[] mapped = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 127, 0, 0, 1};
    String text = hex(mapped) + ":1388";
    TcpSocket socket = TcpSocket.parse("1: " + text + " " + text + " 0A 0:0 00:0 0 5 0 9 1");
    assertThat(socket.local())
        .isEqualTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 5000));
  }

  private static InetSocketAddress any(int length) {
    try {
      return new InetSocketAddress(InetAddress.getByAddress(new byte[length]), 0);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static InetSocketAddress address(Random random) throws UnknownHostException {
    byte[] bytes = new byte[random.nextBoolean() ? 4 : 16];
    random.nextBytes(bytes);
    return new InetSocketAddress(InetAddress.getByAddress(bytes), random.nextInt(1 << 16));
  }

  /** As the kernel prints it. */
  static String line(int number, TcpSocket socket) {
    return "%4d: %s %s %02X %08X:%08X %02X:%08X %08X %5s %8d %s 1 000000004814f50b 100 0 0 10 0"
        .formatted(
            number,
            text(socket.local()),
            text(socket.remote()),
            socket.state(),
            0,
            0,
            0,
            0,
            0,
            Integer.toUnsignedString(socket.user()),
            0,
            Long.toUnsignedString(socket.inode()));
  }

  private static String text(InetSocketAddress address) {
    return hex(address.getAddress().getAddress()) + ":%04X".formatted(address.getPort());
  }

  private static String hex(byte[] address) {
    ByteBuffer bytes = ByteBuffer.wrap(address).order(ByteOrder.nativeOrder());
    StringBuilder text = new StringBuilder();
    while (bytes.hasRemaining()) {
      text.append("%08X".formatted(bytes.getInt()));
    }
    return text.toString();
  }
}
