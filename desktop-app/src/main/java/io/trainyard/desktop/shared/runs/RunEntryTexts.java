package io.trainyard.desktop.shared.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a row says about a run, or about the runs of a group together. Immutable. */
public record RunEntryTexts(Translations texts) {
  public String title(RunEntry entry) {
    return entry.group() == null ? RunTexts.name(entry.run()) : entry.group().title();
  }

  /** How many runs a group has, such as "12 trials". */
  public String size(RunGroup group) {
    String key = group.searchId().isPresent() ? "runs.trials" : "runs.members";
    return texts.get(key, group.runs().size());
  }

  /** The state of a run or search; empty for runs that only have the same setting. */
  public String state(RunEntry entry) {
    if (entry.group() == null) {
      return new RunTexts(texts).state(entry.run());
    }
    SearchView search = entry.group().search();
    return search == null ? "" : texts.of("search.state.", search.state());
  }

  /** Shows the state in a pill. Call it only if the {@link #state} has a text. */
  public void showState(RunEntry entry, StatePill pill) {
    SearchView search = entry.group() == null ? null : entry.group().search();
    if (search == null) {
      pill.show(texts, entry.run());
    } else {
      pill.show(StatusTone.of(search.state()), state(entry));
      pill.explain(ReasonTexts.of(texts, search));
    }
  }

  /** Returns the completed fraction of the iterations of a run, or of the runs of a group. */
  public double progress(RunEntry entry) {
    RunGroup group = entry.group();
    if (group == null) {
      return RunTexts.progress(entry.run());
    }
    SearchView search = group.search();
    if (search != null) {
      return group.isActive() ? (double) search.endedTrials() / Math.max(1, search.runs()) : 1;
    }
    long ended = group.runs().stream().filter(run -> run.state().isTerminal()).count();
    return (double) ended / group.runs().size();
  }

  public String progressText(RunEntry entry) {
    return entry.group() == null
        ? new RunTexts(texts).progressText(entry.run())
        : texts.formats().percent(progress(entry));
  }

  /** The time from the start to the end or until now; empty for runs with the same setting. */
  public Optional<Duration> duration(RunEntry entry, Instant now) {
    if (entry.group() == null) {
      return entry.run().duration(now);
    }
    return Optional.ofNullable(entry.group().search())
        .map(search -> {
          Instant ended = search.endedAt();
          return Duration.between(search.submittedAt(), ended == null ? now : ended);
        });
  }

  /** A text that all runs of the row share; a dash if they differ. */
  public static String common(RunEntry entry, Function<RunView, String> text) {
    if (entry.group() == null) {
      return text.apply(entry.run());
    }
    List<String> different = entry.runs().stream().map(text).distinct().limit(2).toList();
    return different.size() == 1 ? different.get(0) : LocalFormats.NONE;
  }
}
