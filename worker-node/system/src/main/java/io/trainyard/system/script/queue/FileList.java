package io.trainyard.system.script.queue;

import io.trainyard.contract.codec.Words;
import java.util.List;
import java.util.stream.Collectors;

/** Names files in a sentence. */
public final class FileList {
  private static final int MAX_NAMED = 10;

  private FileList() {}

  public static String of(List<String> names) {
    return names.stream()
            .sorted()
            .limit(MAX_NAMED)
            .map(Words::printable)
            .collect(Collectors.joining(", "))
        + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
  }
}
