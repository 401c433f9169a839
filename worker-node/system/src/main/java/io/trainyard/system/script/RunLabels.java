package io.trainyard.system.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.RunFieldLimits;
import io.trainyard.contract.script.ScriptLimits;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The name, the tags and the project that a script has chosen for its run. */
record RunLabels(@Nullable String name, List<String> tags, @Nullable String project) {
  static final RunLabels NONE = new RunLabels(null, List.of(), null);

  /** The first name stays, since later ones belong to parts of the script. */
  RunLabels named(@Nullable String given) {
    if (name != null || given == null || given.isBlank()) {
      return this;
    }
    int length = Math.min(given.length(), RunFieldLimits.MAX_NAME_LENGTH);
    return new RunLabels(Words.safe(given.substring(0, length)), tags, project);
  }

  RunLabels inProject(@Nullable String given) {
    return project == null ? new RunLabels(name, tags, given) : this;
  }

  boolean hasRoomFor(String tag) {
    return tags.size() < RunFieldLimits.MAX_TAGS
        && tag.length() <= RunFieldLimits.MAX_TAG_LENGTH
        && ScriptLimits.isName(tag);
  }

  RunLabels with(String tag) {
    return new RunLabels(
        name, Stream.concat(tags.stream(), Stream.of(tag)).distinct().toList(), project);
  }

  /** Leaves out the tags that do not fit. */
  RunLabels withAll(List<String> given) {
    RunLabels labels = this;
    for (String tag : given) {
      labels = labels.hasRoomFor(tag) ? labels.with(tag) : labels;
    }
    return labels;
  }

  RunLabels without(String key) {
    return new RunLabels(
        name, tags.stream().filter(tag -> !tag.startsWith(key + "=")).toList(), project);
  }
}
