package io.trainyard.data.table.column;

import java.util.List;
import java.util.Set;

/** The columns in which an export of Label Studio says who labelled an item, when and how fast. */
public final class LabelStudioColumns {
  private static final Set<String> IDS = Set.of("annotation_id", "annotator");

  /** Without a lead_time, the table is another tool's, and a history may be that of a dialogue. */
  private static final Set<String> TIMED =
      Set.of("created_at", "updated_at", "lead_time", "agreement", "history");

  private LabelStudioColumns() {}

  /** Orders and bookings, too, have a lead_time and a created_at. */
  public static boolean isExport(List<String> header) {
    return header.containsAll(IDS);
  }

  public static boolean isOwn(String column, List<String> header) {
    return (IDS.contains(column) || (TIMED.contains(column) && header.contains("lead_time")))
        && isExport(header);
  }
}
