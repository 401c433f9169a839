package io.trainyard.node.logging;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.IThrowableProxy;
import java.util.stream.Collectors;

/**
 * {@code %safeEx}: a stack trace with every line indented, so that an exception's message cannot
 * look like a log line.
 */
public final class SafeThrowableConverter extends ThrowableProxyConverter {
  @Override
  protected String throwableProxyToString(IThrowableProxy thrown) {
    return super.throwableProxyToString(thrown)
        .lines()
        .map(line ->
            "    " + ControlCharacterFilter.toSingleLine(line).strip() + System.lineSeparator())
        .collect(Collectors.joining());
  }
}
