package io.trainyard.node.live;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Converts a stream's cursor to an event id and back. An id is {@code 1-<tag>-<offsets>}: the tag
 * is a checksum of the cluster's journal and the stream's scope, so that ids of other runs and
 * clusters are recognised; the offsets are in base 36, in the scope's order. Thread-safe.
 */
final class EventIdCodec {
  private static final int RADIX = Character.MAX_RADIX;
  private static final Pattern FORM =
      Pattern.compile("1-[0-9a-f]{8}-[0-9a-z]{1,12}(\\.[0-9a-z]{1,12}){0,63}");

  private final StreamScope scope;
  private final String prefix;

  /**
   * @param cluster a permanent id of the cluster, such as the journal's topic id
   */
  EventIdCodec(String cluster, StreamScope scope) {
    this.scope = scope;
    CRC32 sum = new CRC32();
    String of = cluster + "/" + (scope.runId() == null ? "*" : scope.runId());
    sum.update(of.getBytes(StandardCharsets.UTF_8));
    this.prefix = "1-%08x-".formatted(sum.getValue());
  }

  String write(StreamCursor cursor) {
    StringBuilder id = new StringBuilder(prefix);
    for (int source : scope.sources()) {
      id.append(Long.toString(cursor.at(source), RADIX)).append('.');
    }
    id.setLength(id.length() - 1);
    return id.toString();
  }

  /**
   * Returns the cursor; empty if the id belongs to another run, cluster or version of the topics.
   *
   * @throws TrainyardException INVALID_EVENT_ID if the text is not an event id
   */
  Optional<StreamCursor> read(String id) {
    if (!FORM.matcher(id).matches()) {
      throw new TrainyardException(
          ErrorCode.INVALID_EVENT_ID,
          "Last-Event-ID must be the id of an event that this stream has sent.");
    }
    List<String> offsets = List.of(id.substring(prefix.length()).split("\\."));
    if (!id.startsWith(prefix) || offsets.size() != scope.sources().size()) {
      return Optional.empty();
    }
    StreamCursor cursor = StreamCursor.zero();
    for (int i = 0; i < offsets.size(); i++) {
      cursor.set(scope.sources().get(i), Long.parseLong(offsets.get(i), RADIX));
    }
    return Optional.of(cursor);
  }
}
