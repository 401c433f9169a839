package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that only that of a script has.
 *
 * @param spec without its secrets
 * @param config its settings, without their secrets
 * @param files empty in a list of runs
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptView(
    ScriptSpec spec,
    Map<String, String> config,
    ScriptSummary summary,
    List<ScriptFile> files,
    @Nullable Integer exitCode,
    @Nullable UnsentFiles unsent) {
  private static final int VALUES_IN_LISTS = 8;

  public ScriptView {
    config = Collections.unmodifiableMap(new TreeMap<>(config));
    files = List.copyOf(files);
  }

  public static ScriptView of(ScriptSpec spec) {
    return new ScriptView(spec.masked(), Map.of(), ScriptSummary.NONE, List.of(), null, null);
  }

  public ScriptView with(ScriptSummary newer) {
    return new ScriptView(spec, config, newer, files, exitCode, unsent);
  }

  /** Adds these settings, with their secrets masked. They replace those of the same names. */
  public ScriptView withConfig(Map<String, String> added) {
    Map<String, String> all = new TreeMap<>(config);
    all.putAll(Secrets.masked(added));
    return new ScriptView(spec, all, summary, files, exitCode, unsent);
  }

  /** Returns what a list of runs needs. */
  public ScriptView brief() {
    Map<String, Double> first = new LinkedHashMap<>();
    summary.latest().entrySet().stream()
        .limit(VALUES_IN_LISTS)
        .forEach(value -> first.put(value.getKey(), value.getValue()));
    return new ScriptView(
        spec,
        config,
        new ScriptSummary(summary.step(), first, summary.loss(), summary.findings()),
        List.of(),
        exitCode,
        unsent);
  }
}
