package io.trainyard.system.port;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds a listener at the beginning of a list such as {@code /proc/net/tcp}. */
final class ListenerSearch {
  /** This holds about three lines. To fill a larger buffer, Linux would search its connections. */
  private static final int BUFFER_BYTES = 512;

  private ListenerSearch() {}

  /** Returns empty if nothing listens on exactly this address, or if the system does not tell. */
  static Optional<TcpSocket> find(Path list, InetSocketAddress address) throws IOException {
    String port = ":%04X ".formatted(address.getPort());
    try (ReadableByteChannel file = Files.newByteChannel(list);
        BufferedReader lines =
            new BufferedReader(
                Channels.newReader(file, US_ASCII.newDecoder(), BUFFER_BYTES), BUFFER_BYTES)) {
      return lines
          .lines()
          .skip(1)
          .takeWhile(TcpSocket::isListener)
          .filter(line -> line.contains(port))
          .map(TcpSocket::parse)
          .filter(listener -> listener.local().equals(address))
          .findFirst();
    } catch (NoSuchFileException | AccessDeniedException e) {
      return Optional.empty();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
