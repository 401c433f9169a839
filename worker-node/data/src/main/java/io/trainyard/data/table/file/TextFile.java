package io.trainyard.data.table.file;

import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.detection.Shares;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The start of a file that is one text, in any encoding that tables can have.
 *
 * @param doubt a sentence about its encoding; null if that is certain
 */
public record TextFile(String text, @Nullable String doubt) {
  /** In every encoding, this many bytes are more than a slot holds. */
  public static final int READ_BYTES = 4 * TextColumn.MAX_BYTES;

  /** Control characters that no text has. */
  private static final Pattern BINARY = Pattern.compile("[\\x00-\\x07\\x0E-\\x19]");

  /**
   * Reads the start of a file; empty if it is a picture or another binary file.
   *
   * @param name name of the file for messages
   */
  public static Optional<TextFile> read(String name, InputStream in) throws IOException {
    byte[] start = in.readNBytes(READ_BYTES);
    if (OtherFormat.isBinary(start)) {
      return Optional.empty();
    }
    return TextEncoding.find(name, () -> new ByteArrayInputStream(start))
        .map(encoding -> new TextFile(encoding.decode(start), encoding.doubt()))
        .filter(TextFile::hasFewControlCharacters);
  }

  /** Decodes a whole file. A binary one is taken for UTF-8. */
  public static TextFile of(String name, byte[] bytes) throws IOException {
    TextEncoding encoding =
        TextEncoding.find(name, () -> new ByteArrayInputStream(bytes))
            .orElse(new TextEncoding(StandardCharsets.UTF_8, 0, null));
    return new TextFile(encoding.decode(bytes), encoding.doubt());
  }

  private boolean hasFewControlCharacters() {
    return !Shares.exceeds(BINARY.matcher(text).results().count(), text.length(), 2);
  }
}
