package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.stored.VersionErrors.invalid;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.table.cell.WordIndex;
import io.trainyard.node.dataset.stored.VersionErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Follows class names through three versions: the base, for which a request was written, the
 * parent, to which it is applied, and the new version. Used by one thread.
 */
final class ClassChanges {
  private final List<String> base;
  private final List<Map<String, String>> between;
  private final Map<String, String> requested;
  private final Map<String, String> renames = new TreeMap<>();
  private final List<String> conflicts = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final WordIndex spellings;

  /**
   * @param between what the versions after the base, up to the parent, have renamed
   */
  ClassChanges(
      DatasetManifest base,
      DatasetManifest parent,
      List<Map<String, String>> between,
      Map<String, String> requested) {
    this.base = base.labels();
    this.between = between;
    this.requested = requested;
    requested.forEach((old, name) -> rename(old, name.strip(), parent));
    parent.labels().stream().map(this::renamed).distinct().forEach(names::add);
    this.spellings = WordIndex.of(names);
  }

  private void rename(String old, String name, DatasetManifest parent) {
    LabelTexts.of(parent).checkName(old, name);
    if (!base.contains(old)) {
      throw invalid(
          "classes", "There is no class \"%s\"; the classes are %s.", old, String.join(", ", base));
    }
    String target = isKept(name) ? carried(name) : name;
    if (old.equals(name) || carried(old).equals(target)) {
      return;
    }
    // A name that only the parent has would merge two classes that nobody has compared.
    if (!carried(old).equals(old) || (!base.contains(name) && parent.labels().contains(name))) {
      conflicts.add("class:" + old);
    } else if (parent.labels().contains(old)) {
      renames.put(old, target);
    }
  }

  private boolean isKept(String name) {
    return base.contains(name) && !requested.containsKey(name);
  }

  /** Returns what the parent calls a class of the base. */
  String carried(String name) {
    String now = name;
    for (Map<String, String> step : between) {
      now = step.getOrDefault(now, now);
    }
    return now;
  }

  /** Returns what the new version calls a class of the parent. */
  String renamed(String name) {
    return renames.getOrDefault(name, name);
  }

  /** Returns the class that a label means, and adds it unless a known one is spelled alike. */
  String given(String written) {
    String name =
        requested.containsValue(written)
            ? written
            : requested.getOrDefault(written, written).strip();
    String now = isKept(name) ? renamed(carried(name)) : name;
    int known = names.contains(now) ? names.indexOf(now) : spellings.findSpelling(now);
    if (known >= 0) {
      return names.get(known);
    }
    if (names.size() == ClassNumbering.MAX_CLASSES) {
      throw VersionErrors.refused(
          "A dataset can have at most " + ClassNumbering.MAX_CLASSES + " classes.");
    }
    names.add(now);
    spellings.add(now);
    return now;
  }

  /** Returns the parent's classes in their order, then the new ones. Some may have no items. */
  List<String> names() {
    return names;
  }

  /** Maps the parent's class names to those of the new version. */
  Map<String, String> renames() {
    return renames;
  }

  List<String> conflicts() {
    return conflicts;
  }
}
