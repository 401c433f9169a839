package io.trainyard.data.staging;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.internal.text.StoredSentence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the invalid items of a dataset. Items with the same fault are one entry, which names the
 * first of them. Not thread-safe.
 */
public final class DatasetFaults {
  private final Map<Kind, Entry> first = new LinkedHashMap<>();
  private long count;

  /** What equal faults have in common: the column and the reason, but not the item. */
  private record Kind(@Nullable String column, String why) {}

  private record Entry(DatasetFault first, long count) {}

  public void add(DatasetFault fault) {
    count++;
    Kind kind = new Kind(fault.column(), fault.why());
    Entry known = first.get(kind);
    if (known != null) {
      first.put(kind, new Entry(known.first(), known.count() + 1));
    } else if (first.size() < UploadPreview.FAULTS_SHOWN) {
      first.put(kind, new Entry(fault, 1));
    }
  }

  public long count() {
    return count;
  }

  /** The first faults, each of another kind. */
  public List<DatasetFault> first() {
    return first.values().stream().map(DatasetFaults::withCount).toList();
  }

  private static DatasetFault withCount(Entry entry) {
    DatasetFault fault = entry.first();
    long others = entry.count() - 1;
    if (others == 0) {
      return fault;
    }
    String key =
        "fault.like." + (fault.line() == null ? "file" : "line") + (others == 1 ? "" : "s");
    String why = new StoredSentence(key).fill(fault.why(), others);
    return new DatasetFault(fault.file(), fault.line(), fault.column(), why);
  }
}
