package io.trainyard.cli.predict;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The files that could not be classified. Files with the same fault are one line. */
final class FailedFiles {
  private final Map<String, Files> bySentence = new LinkedHashMap<>();

  private record Files(Path first, int count) {
    Files withOther(Files other) {
      return new Files(first, count + other.count);
    }
  }

  void add(Path file, String sentence) {
    bySentence.merge(sentence, new Files(file, 1), Files::withOther);
  }

  int count() {
    return bySentence.values().stream().mapToInt(Files::count).sum();
  }

  /** Prints the reasons to the error stream. */
  void print(TerminalOutput terminal) {
    bySentence.forEach((sentence, files) -> {
      String first = Words.safe(files.first().toString());
      String which =
          files.count() == 1
              ? first
              : QuantityFormat.count(files.count()) + " files, such as " + first;
      terminal.notice(which + ": " + Words.safe(sentence));
    });
  }
}
