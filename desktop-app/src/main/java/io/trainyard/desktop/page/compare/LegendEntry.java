package io.trainyard.desktop.page.compare;

import io.trainyard.contract.internal.runs.FieldValue;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.shared.runs.FieldTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What has one colour in the charts: a run, or the runs that share the value of a setting. */
record LegendEntry(String label, int colour, List<String> runIds) {
  static List<LegendEntry> of(List<ComparedRun> runs) {
    return runs.stream()
        .map(run -> new LegendEntry(run.label(), run.colour(), List.of(run.runId())))
        .toList();
  }

  /** The groups in the order of their values; the runs without a value are the last. */
  static List<LegendEntry> groups(List<ComparedRun> runs, RunField field, FieldTexts words) {
    Map<@Nullable FieldValue, List<RunView>> byValue = new TreeMap<>(FieldValue.order(false));
    for (ComparedRun run : runs) {
      byValue.computeIfAbsent(field.keyOf(run.run()), any -> new ArrayList<>()).add(run.run());
    }
    List<LegendEntry> groups = new ArrayList<>();
    for (List<RunView> members : byValue.values()) {
      String label = words.label(field) + " " + words.groupOf(field, members.getFirst());
      List<String> ids = members.stream().map(RunView::runId).toList();
      groups.add(new LegendEntry(label + " (" + ids.size() + ")", groups.size(), ids));
    }
    return groups;
  }
}
