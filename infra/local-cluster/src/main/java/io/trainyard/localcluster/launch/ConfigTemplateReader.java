package io.trainyard.localcluster.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;

/** Reads the templates of configuration files, which are resources beside this class. */
final class ConfigTemplateReader {
  private ConfigTemplateReader() {}

  static String read(String name) throws IOException {
    try (InputStream in = ConfigTemplateReader.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new FileNotFoundException("template " + name);
      }
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
