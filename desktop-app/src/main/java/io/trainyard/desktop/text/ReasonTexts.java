package io.trainyard.desktop.text;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.dataset.AllowedChanges;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Words the reasons for the states of runs, searches and services, and those of errors, in the
 * language of the window. If the cluster sends none as a code, or one that this version does not
 * know, its English sentence stays.
 */
public final class ReasonTexts {
  private ReasonTexts() {}

  /** Why the run is in its state, such as what it waits for. */
  public static String of(Translations texts, RunView run) {
    return text(texts, run.codedReason(), run.reason());
  }

  /** Returns the reason for the run's state as a sentence of its own. */
  public static String sentence(Translations texts, RunView run) {
    return sentence(of(texts, run));
  }

  private static String sentence(String reason) {
    if (reason.isEmpty()) {
      return "";
    }
    String end = reason.endsWith(".") ? "" : ".";
    return Character.toUpperCase(reason.charAt(0)) + reason.substring(1) + end;
  }

  /** Why the trial is in its state. */
  public static String of(Translations texts, TrialView trial) {
    return text(texts, trial.codedReason(), trial.reason());
  }

  private static String text(Translations texts, @Nullable CodedReason coded, String sentence) {
    return coded == null ? sentence : text(texts, coded).orElse(sentence);
  }

  /** Why a model type cannot be trained on a dataset; empty if it can. */
  public static Optional<String> of(Translations texts, ModelDefaultsView model) {
    return Optional.ofNullable(model.reason())
        .map(sentence -> text(texts, model.codedReason(), sentence));
  }

  /** Why a dataset takes no changes, or no new items; empty if it takes all. */
  public static Optional<String> of(Translations texts, AllowedChanges allowed) {
    return Optional.ofNullable(allowed.reason())
        .map(sentence -> text(texts, allowed.codedReason(), sentence));
  }

  /** What the search does, or why it has ended. */
  public static String of(Translations texts, SearchView search) {
    if (search.codedReason() != null) {
      return sentence(text(texts, search.codedReason(), search.reason()));
    }
    boolean allEnded = search.endedTrials() >= search.runs();
    return switch (search.state()) {
      case RUNNING ->
          texts.get(
              !search.finalRunIds().isEmpty()
                  ? "search.reason.final"
                  : allEnded ? "search.reason.finished" : reasonOfRunning(search));
      case PAUSED -> texts.get("search.reason.paused");
      case CANCELLED -> texts.get("search.reason.cancelled");
      case FINISHED -> texts.get(allEnded ? "search.reason.finished" : "search.reason.timeUp");
    };
  }

  private static String reasonOfRunning(SearchView search) {
    return search.endedTrials() < search.submittedTrials()
        ? "search.reason.running"
        : "search.reason.waiting";
  }

  /** The problem of a service and its effect on runs; empty if the service is up. */
  public static String of(Translations texts, Health.Dependency service) {
    String sentence = service.why() == null ? "" : service.why();
    return sentences(texts, service.codedReasons(), sentence);
  }

  /** What the master has chosen for a dataset, why, and how long encoding takes. */
  public static String of(Translations texts, ModelChoice choice) {
    return RunFacts.choice(choice, texts.sentences());
  }

  /** The expected epochs of a run with a time are outdated when it has ended. */
  public static String notes(Translations texts, RunView run) {
    ModelChoice choice = run.choice();
    if (choice == null || !run.state().isTerminal()) {
      return notes(texts, choice);
    }
    List<CodedReason> current =
        choice.codedReasons().stream()
            .filter(note -> !note.code().equals(SettingNote.TIMED.code()))
            .toList();
    return notes(texts, new ModelChoice(choice.reason(), current));
  }

  /** What the master has chosen again for a clone, and which settings have no effect. */
  public static String notes(Translations texts, @Nullable ModelChoice choice) {
    return Stream.ofNullable(choice)
        .flatMap(known -> known.codedReasons().stream())
        .filter(SettingNote::isNote)
        .flatMap(note -> SettingNote.text(note, texts.sentences()).stream())
        .collect(Collectors.joining("\n"));
  }

  private static String sentences(
      Translations texts, @Nullable List<CodedReason> coded, String sentence) {
    if (coded == null || coded.isEmpty()) {
      return sentence;
    }
    List<String> known = coded.stream().flatMap(reason -> text(texts, reason).stream()).toList();
    return known.size() < coded.size() ? sentence : String.join(" ", known);
  }

  /** The text of a code; empty if this version does not know it or its values. */
  public static Optional<String> text(Translations texts, CodedReason reason) {
    return texts.sentences().find("reason." + reason.code(), new ReasonValues(texts).of(reason));
  }
}
