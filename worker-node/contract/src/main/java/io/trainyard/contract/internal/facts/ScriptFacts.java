package io.trainyard.contract.internal.facts;

import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words what is known of a user's script. The names of its settings and metrics are labels. */
public record ScriptFacts(ScriptView script, Sentences sentences) {

  List<Fact> of(RunFacts.Group group) {
    return switch (group) {
      case RUN -> ofRun();
      case SETTINGS -> facts(script.config(), (_, value) -> value);
      case SCORES ->
          facts(script.summary().latest(), (name, number) -> value(name, number, sentences));
      case FILES ->
          script.files().stream()
              .map(file -> new Fact(file.name(), sentences.numbers().bytes(file.bytes())))
              .toList();
      case TRAINING ->
          script.summary().latest().isEmpty()
              ? List.of()
              : List.of(fact("step", sentences.numbers().integer(script.summary().step())));
      case DATA, MODEL, WORKERS -> List.of();
    };
  }

  private List<Fact> ofRun() {
    ScriptSpec spec = script.spec();
    ScriptJob job = spec.job();
    RankOptions ranks = job == null ? null : job.ranks();
    return Stream.of(
            fact("command", spec.commandLine()),
            fact(job == null ? "computer" : "queuedOn", spec.computer()),
            fact("commit", spec.commit()),
            fact("gpus", job == null || job.gpus() == 0 ? null : job.gpus()),
            fact("ranks", ranks == null ? null : ranks.worldSize()),
            fact("restarts", ranks == null || ranks.restarts() == 0 ? null : ranks.restarts()),
            fact("exitCode", script.exitCode()),
            fact("unsent", unsent().orElse(null)))
        .filter(fact -> !fact.value().isEmpty())
        .toList();
  }

  /** Says where the files are that the run does not have. */
  public Optional<String> unsent() {
    return Optional.ofNullable(script.unsent())
        .map(files ->
            sentences.get(
                "fact.unsent.text",
                files.count(),
                sentences.numbers().bytes(files.bytes()),
                files.computer(),
                files.folder(),
                String.join(", ", files.names()),
                files.count() - files.names().size()));
  }

  /** Adds the unit of a metric, if Trainyard knows it. */
  public static String value(String name, double value, Sentences sentences) {
    return RankSentences.value(name, value, sentences).orElseGet(() -> value(value, sentences));
  }

  /** Words a value of any size: "0.3125", "12,412" or "1.250e-07". */
  public static String value(double value, Sentences sentences) {
    double size = Math.abs(value);
    return size == 0 || (size >= 1e-4 && size < 1e12)
        ? sentences.numbers().amount(value)
        : String.format(sentences.locale(), "%.3e", value);
  }

  private Fact fact(String key, @Nullable Object value) {
    return new Fact(sentences.get("fact." + key), Objects.toString(value, ""));
  }

  private static <T> List<Fact> facts(Map<String, T> named, BiFunction<String, T, String> words) {
    return named.entrySet().stream()
        .map(entry -> new Fact(entry.getKey(), words.apply(entry.getKey(), entry.getValue())))
        .toList();
  }
}
