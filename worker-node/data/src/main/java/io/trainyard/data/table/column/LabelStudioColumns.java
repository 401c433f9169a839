package io.trainyard.data.table.column;

import java.util.List;
import java.util.Set;

/** The columns in which an export of Label Studio says who labelled an item, when and how fast. */
public final class LabelStudioColumns {
  private static final Set<String> OWN =
      Set.of(
          "annotation_id",
          "annotator",
          "created_at",
          "updated_at",
          "lead_time",
          "agreement",
          "history");

  private LabelStudioColumns() {}

  /** Orders and bookings, too, have a lead_time and a created_at. */
  public static boolean isExport(List<String> header) {
    return header.contains("annotation_id") && header.contains("annotator");
  }

  public static boolean isOwn(String column, List<String> header) {
    return OWN.contains(column) && isExport(header);
  }
}
