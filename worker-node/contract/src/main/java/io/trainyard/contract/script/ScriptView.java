package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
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
 * @param resumed null unless it has been resumed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptView(
    ScriptSpec spec,
    Map<String, String> config,
    ScriptSummary summary,
    List<ScriptFile> files,
    @Nullable Integer exitCode,
    @Nullable UnsentFiles unsent,
    @Nullable Resumption resumed) {
  private static final int VALUES_IN_LISTS = 8;

  public ScriptView {
    config = Collections.unmodifiableMap(new TreeMap<>(config));
    files = List.copyOf(files);
  }

  public static ScriptView of(ScriptSpec spec) {
    return new ScriptView(spec.masked(), Map.of(), ScriptSummary.NONE, List.of(), null, null, null);
  }

  public ScriptView with(ScriptSummary newer) {
    return new ScriptView(spec, config, newer, files, exitCode, unsent, resumed);
  }

  /** Adds these settings, with their secrets masked. They replace those of the same names. */
  public ScriptView withConfig(Map<String, String> added) {
    Map<String, String> all = new TreeMap<>(config);
    all.putAll(Secrets.masked(added));
    return new ScriptView(spec, all, summary, files, exitCode, unsent, resumed);
  }

  /** Returns what a list of runs needs. */
  public ScriptView brief() {
    Map<String, Double> first = new LinkedHashMap<>();
    summary.latest().entrySet().stream()
        .limit(VALUES_IN_LISTS)
        .forEach(value -> first.put(value.getKey(), value.getValue()));
    // The score follows from it.
    String scored = summary.scoreName();
    if (summary.latest().containsKey(scored)) {
      first.put(scored, summary.latest().get(scored));
    }
    return new ScriptView(
        spec,
        config,
        new ScriptSummary(summary.step(), first, summary.loss(), summary.findings()),
        List.of(),
        exitCode,
        unsent,
        resumed == null ? null : resumed.withoutEarlier());
  }

  /** The earlier attempts whose files are kept, the oldest first; none in a list of runs. */
  public List<Resumption.Earlier> earlier() {
    return resumed == null ? List.of() : resumed.earlier();
  }

  /** Throws NOT_FOUND unless it is one of {@link #earlier}. */
  public Resumption.Earlier earlier(int attempt) {
    List<String> kept = earlier().stream().map(it -> Integer.toString(it.attempt())).toList();
    return earlier().stream()
        .filter(it -> it.attempt() == attempt)
        .findFirst()
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.NOT_FOUND,
                "The run keeps no files of attempt %d. Earlier attempts that it keeps: %s."
                    .formatted(attempt, kept.isEmpty() ? "none" : String.join(", ", kept))));
  }

  /** The masked command without the words of a resume, which often name a checkpoint. */
  public List<String> submittedCommand() {
    return spec.command().subList(0, spec.command().size() - addedArguments().size());
  }

  /** The words at the end of the masked command that a resume has added. */
  public List<String> addedArguments() {
    int size = spec.command().size();
    int added = resumed == null ? 0 : resumed.addedArguments();
    return spec.command().subList(Math.max(1, size - added), size);
  }

  public ScriptView withFiles(List<ScriptFile> others) {
    return new ScriptView(spec, config, summary, others, exitCode, unsent, resumed);
  }
}
