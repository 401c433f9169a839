package io.trainyard.node.script;

import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.RunFieldLimits;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.node.run.Run;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names and tags of the runs of one command, whose own run is {@code first}. */
record GroupLabels(Run first) {
  /** It is the same for each repetition, as its key requires. */
  ScriptRequest furtherRun() {
    ScriptSpec own = Objects.requireNonNull(first.script()).spec();
    String computer = first.lastAttempt().orElseThrow().worker();
    return new ScriptRequest(
        own.withComputer(computer).withJob(null), null, grouped(first.spec().tags()));
  }

  /** Returns empty if the run has these labels already. */
  Optional<AnnotateRequest> changes(Run run, ScriptTraining training, boolean several) {
    List<String> known = run.annotations().tags();
    List<String> tags =
        training.tags() == null ? known : joined(run.spec().tags(), training.tags());
    tags = several || known.contains(ScriptTraining.GROUP + first.id()) ? grouped(tags) : tags;
    String old = run.annotations().name();
    String numbered = numbered(training.number());
    String wanted = training.name() == null ? numbered : training.name();
    String name = old == null || RunNames.isOfScript(old) || old.equals(numbered) ? wanted : null;
    String project = run.annotations().project() == null ? training.project() : null;
    return tags.equals(known) && project == null && (name == null || name.equals(old))
        ? Optional.empty()
        : Optional.of(new AnnotateRequest(name, tags, null, null, project));
  }

  /** Such as "sweep-2", if the first run has a name that somebody has chosen. */
  private @Nullable String numbered(int number) {
    String own = first.annotations().name();
    String name = own + "-" + number;
    boolean chosen = own != null && !RunNames.isOfScript(own);
    return number > 1 && chosen && name.length() <= RunFieldLimits.MAX_NAME_LENGTH ? name : null;
  }

  private List<String> grouped(List<String> tags) {
    return joined(List.of(ScriptTraining.GROUP + first.id()), tags);
  }

  private static List<String> joined(List<String> preferred, List<String> others) {
    return Stream.concat(preferred.stream(), others.stream())
        .distinct()
        .limit(RunFieldLimits.MAX_TAGS)
        .toList();
  }
}
