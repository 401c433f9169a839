package io.trainyard.node.script;

import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.Secrets;
import io.trainyard.store.table.StoredMedia;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Leaves out what exceeds the limits, and says so. Refusing the batch would hold up all later ones,
 * because a sender must not change it. For one report.
 */
final class BatchFilter {
  private static final int MAX_NOTICES = 10;

  private final Set<String> notices = new LinkedHashSet<>();
  private final Set<String> names;
  private final Map<String, String> config;

  BatchFilter(Set<String> knownNames, Map<String, String> knownConfig) {
    this.names = new HashSet<>(knownNames);
    this.config = new HashMap<>(knownConfig);
  }

  List<ScriptPoint> points(List<ScriptPoint> sent) {
    List<ScriptPoint> points = new ArrayList<>();
    for (ScriptPoint point : sent) {
      ScriptPoint kept = names.containsAll(point.values().keySet()) ? point : admitted(point);
      if (!kept.values().isEmpty()) {
        points.add(kept);
      }
    }
    return points;
  }

  private ScriptPoint admitted(ScriptPoint point) {
    Map<String, Double> values = new LinkedHashMap<>(point.values());
    values.keySet().removeIf(name -> !admits("metric", name, names, ScriptLimits.MAX_NAMES));
    return new ScriptPoint(point.step(), point.at(), values);
  }

  List<StoredMedia> media(ScriptBatch batch, MediaFilter limits) {
    List<StoredMedia> kept = new ArrayList<>();
    for (int place = 0; place < batch.media().size(); place++) {
      limits
          .admit(new StoredMedia(batch.sequence(), place, batch.media().get(place)), this::notice)
          .ifPresent(kept::add);
    }
    return kept;
  }

  /** Returns the settings that the run does not have yet. */
  Map<String, String> changedConfig(ScriptBatch batch) {
    Map<String, String> changed =
        new TreeMap<>(Secrets.masked(Objects.requireNonNullElse(batch.config(), Map.of())));
    Set<String> keys = new HashSet<>(config.keySet());
    changed
        .entrySet()
        .removeIf(setting ->
            setting.getValue().equals(config.get(setting.getKey()))
                || !admits("setting", setting.getKey(), keys, ScriptLimits.MAX_SETTINGS));
    config.putAll(changed);
    return changed;
  }

  private boolean admits(String what, String name, Set<String> known, int most) {
    if (known.contains(name)
        || (ScriptLimits.isName(name) && known.size() < most && known.add(name))) {
      return true;
    }
    notice(
        ScriptLimits.isName(name)
            ? "A run can have %d %ss, so further ones are left out.".formatted(most, what)
            : ScriptLimits.nameNotice(what, name));
    return false;
  }

  void notice(String sentence) {
    if (notices.size() < MAX_NOTICES) {
      notices.add(sentence);
    }
  }

  List<String> notices() {
    return List.copyOf(notices);
  }
}
