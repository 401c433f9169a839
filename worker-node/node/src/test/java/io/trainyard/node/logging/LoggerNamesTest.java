package io.trainyard.node.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Logback accepts any name, so a level for a class that a library has moved has no effect. */
class LoggerNamesTest {
  private static final Pattern CLASS_LOGGER =
      Pattern.compile("<logger name=\"([\\w.]+\\.[A-Z]\\w+)\"");

  @Test
  void eachClassWithALevelOfItsOwnExists() throws IOException {
    List<String> classes =
        CLASS_LOGGER.matcher(configuration()).results().map(match -> match.group(1)).toList();

    assertThat(classes).isNotEmpty().allMatch(LoggerNamesTest::exists);
  }

  private static boolean exists(String className) {
    return LoggerNamesTest.class.getResource("/" + className.replace('.', '/') + ".class") != null;
  }

  private static String configuration() throws IOException {
    try (InputStream file = LoggerNamesTest.class.getResourceAsStream("/logback.xml")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
