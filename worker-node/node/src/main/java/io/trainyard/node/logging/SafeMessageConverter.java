package io.trainyard.node.logging;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.List;
import java.util.Objects;
import org.slf4j.event.KeyValuePair;

/** {@code %safeMsg}: the message and its key-values on one line, without control characters. */
public final class SafeMessageConverter extends ClassicConverter {
  @Override
  public String convert(ILoggingEvent event) {

    StringBuilder line = new StringBuilder(String.valueOf(event.getFormattedMessage()));
    for (KeyValuePair pair :
        Objects.requireNonNullElse(event.getKeyValuePairs(), List.<KeyValuePair>of())) {
      line.append(' ').append(pair.key).append('=').append(pair.value);
    }
    return ControlCharacterFilter.toSingleLine(line.toString());
  }
}
