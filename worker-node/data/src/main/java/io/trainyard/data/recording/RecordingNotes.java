package io.trainyard.data.recording;

import io.trainyard.contract.dataset.ImportNote;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what people should know about the recordings of a file. Not thread-safe. */
final class RecordingNotes {
  private static final int MAX_NOTES = 10;

  private final Set<String> sentences = new LinkedHashSet<>();
  private long gaps;
  private int shortest = Integer.MAX_VALUE;
  private int longest;

  void add(String sentence) {
    if (sentences.size() < MAX_NOTES) {
      sentences.add(sentence);
    }
  }

  void count(Recording recording) {
    gaps += recording.gaps();
    shortest = Math.min(shortest, recording.to() - recording.from());
    longest = Math.max(longest, recording.to() - recording.from());
  }

  List<String> sentences(int steps) {
    List<String> all = new ArrayList<>(sentences);
    if (gaps > 0) {
      all.add(ImportNote.GAPS_INTERPOLATED.sentence(gaps));
    }
    if (longest > 0 && (shortest != steps || longest != steps)) {
      all.add(ImportNote.RECORDINGS_STRETCHED.sentence(shortest, longest, steps));
    }
    return all;
  }
}
