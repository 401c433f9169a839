package io.trainyard.desktop.shared.script;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.ScriptSearch;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the user has entered to search the arguments of a script.
 *
 * @param varied the values by the option, such as "--lr"; an option that ends with "=" gets its
 *     value in the same word
 */
record ScriptSearchDraft(
    ScriptDraft script,
    Map<String, String> varied,
    SearchGoal goal,
    @Nullable Integer runs,
    @Nullable Integer minutes) {
  /** The metrics of the repeated run, or else those of the newest script of the same project. */
  static List<String> metrics(ScriptDraft draft, List<RunView> runs) {
    String project = draft.folder() == null ? null : ScriptSpec.projectOf(draft.folder());
    Stream<RunView> ofProject =
        runs.stream()
            .filter(run -> run.script() != null && project != null && project.equals(run.project()))
            .sorted(Comparator.comparing(RunView::submittedAt).reversed());
    return Stream.concat(Stream.ofNullable(draft.from()), ofProject)
        .map(run -> List.copyOf(new TreeSet<>(RunField.Logged.names(List.of(run)))))
        .filter(names -> !names.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** The draft whose command has a placeholder for each varied option. */
  ScriptDraft template() {
    List<String> words = new ArrayList<>(script.command());
    varied.keySet().forEach(option -> place(option, words));
    return new ScriptDraft(
        script.folder(),
        script.from(),
        words,
        script.data(),
        script.gpus(),
        script.onlyFile(),
        script.ranks());
  }

  /** Of an option that is given twice, parsers take the last value. */
  private static void place(String option, List<String> words) {
    String placeholder = "{" + nameOf(option) + "}";
    String prefix = option.endsWith("=") ? option : option + "=";
    for (int i = words.size() - 1; i > 0; i--) {
      if (words.get(i).startsWith(prefix)) {
        words.set(i, prefix + placeholder);
        return;
      } else if (words.get(i - 1).equals(option)) {
        words.set(i, placeholder);
        return;
      }
    }
    words.addAll(
        option.equals(prefix) ? List.of(prefix + placeholder) : List.of(option, placeholder));
  }

  private static String nameOf(String option) {
    return option.replaceAll("^[-+]+|=$", "");
  }

  /** Throws a TrainyardException that says what the master would refuse. */
  void check() {
    var spec = new ScriptSpec(template().command(), null, null, null, null);
    var _ = request(new ScriptRequest(spec, null, null)).checkedScript();
  }

  /** Returns the request for the {@link #template}, once that is sent. */
  SearchRequest request(ScriptRequest sent) {
    Map<String, String> space = new LinkedHashMap<>();
    varied.forEach((option, values) -> space.put(nameOf(option), values));
    String from = script.folder() == null ? Objects.requireNonNull(script.from()).runId() : null;
    return SearchRequest.ofScript(
        new ScriptSearch(sent, from, goal, null), space, runs, minutes, null);
  }
}
