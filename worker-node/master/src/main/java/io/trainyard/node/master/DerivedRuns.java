package io.trainyard.node.master;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.FineTuningRecipe;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Lineage;
import io.trainyard.contract.run.Lineage.Kind;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.node.choice.CloneDefaults;
import io.trainyard.node.choice.GivenKeys;
import io.trainyard.node.choice.RunSettings;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.SaferLearningRate;
import io.trainyard.node.service.Datasets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares runs that are derived from another run: a retry, a continuation or a clone. Fails with
 * 409 if the parent's state does not allow it. Blocking; safe for use by any thread.
 */
record DerivedRuns(Datasets datasets, RunSettings defaults) {

  /** Returns a run with the same settings and the same starting point as the parent. */
  NewRun retry(Run parent, RunRegistry registry) {
    refuseScript(parent);
    requireEnded(parent, "clone it, or cancel it first");
    Checkpoint from = parent.submission().startFrom();
    if (from != null && !isStillStored(from.blobId(), registry)) {
      throw illegalTransition(
          parent,
          "the checkpoint it started from has been removed; clone it to start from the beginning");
    }
    return newRun(parent, parent.training().hyperparameters(), Kind.RETRY, from);
  }

  /** Queues a script again. Another person would get its data, and lend it their permission. */
  static NewRun requeue(Run parent, @Nullable String person, @Nullable List<String> command) {
    if (command == null) {
      requireEnded(parent, "cancel it first");
    }
    if (parent.submission().origin() != null) {
      refuseScript(parent);
    } else if (!Objects.equals(parent.spec().submittedBy(), person)) {
      throw illegalTransition(parent, "only " + parent.person() + " can queue this script again");
    }
    ScriptSpec script = parent.spec().asScript().orElseThrow();
    // The trainings of the new command form a group of their own.
    List<String> tags = new ArrayList<>(parent.annotations().tags());
    tags.remove(ScriptTraining.GROUP + parent.id());
    // With other arguments it is another experiment, which gets a name of its own.
    var spec =
        command == null
            ? new ScriptRunSpec(
                asSubmitted(script, parent.resumed()), parent.annotations().name(), tags, person)
            : new ScriptRunSpec(script.edited(command), null, tags, person);
    return NewRun.of(spec, new Lineage(parent.id(), Kind.RETRY), parent.priority());
  }

  /** The arguments of a resume often name a checkpoint, which a new run does not have. */
  private static ScriptSpec asSubmitted(ScriptSpec script, @Nullable Resumption resumed) {
    int added = resumed == null ? 0 : resumed.addedArguments();
    return script.withCommand(script.command().subList(0, script.command().size() - added));
  }

  /**
   * Adds epochs after the one in which the parent ended, and keeps its last learning rate unless it
   * diverged. If the parent ended within an epoch, that epoch is completed first.
   */
  NewRun continueRun(Run parent, ContinueRequest request) {
    refuseScript(parent);
    requireEnded(parent, "change its number of epochs instead");
    Checkpoint from = request.startsFromBest() ? bestNetwork(parent) : lastCheckpoint(parent);
    int epochs = from.epoch() + request.epochs();
    Hyperparameters settings =
        parent.training().hyperparameters().withEpochs(epochs).without(HyperparameterCatalog.TIME);
    return newRun(parent, settings.withLearningRate(nextRate(parent)), Kind.CONTINUE, from);
  }

  /** With its last learning rate, a run that has diverged would diverge again. */
  private static double nextRate(Run parent) {
    double submitted = parent.training().hyperparameters().learningRate();
    double last =
        Objects.requireNonNullElse(appliedValue(parent, SteerKey.LEARNING_RATE), submitted);
    boolean diverged =
        parent.phase() instanceof RunPhase.Failed failed
            && failed.error().code().equals(EndReasons.DIVERGED);
    return diverged ? SaferLearningRate.of(submitted, last) : last;
  }

  /** Prepares a new training with changed settings. The parent may be in any state. */
  NewRun cloneRun(Run parent, CloneRequest changes) {
    refuseScript(parent);
    ModelType model = changes.modelOr(parent.training().model());
    CloneDefaults.Choice choice =
        new CloneDefaults(defaults, parent.training(), parent.submission().given(), changes)
            .choose(
                changes.over(requestOf(parent, model, settingsToChange(parent, changes))),
                () -> dataOf(datasetOf(parent)),
                () -> dataOf(datasetOf(parent, changes)));
    TaskRequest request = changes.over(requestOf(parent, model, choice.settings()));
    TrainingSpec spec = choice.withItsTime(request.toSpec(model)).derivedFrom(parent.training());
    if (changes.additional().containsKey(HyperparameterCatalog.TIME.key())) {
      // The parent's choice speaks of its own time.
      spec = spec.withChoice(null);
    }
    Lineage origin = new Lineage(parent.id(), Kind.CLONE);
    return new NewRun(
        spec, spec.dataset(), origin, null, request.priority(), choice.given(), choice.notes());
  }

  /** Returns empty if the dataset was removed, or if the store does not answer. */
  private Optional<TrainingData> dataOf(String dataset) {
    try {
      return new DatasetFinder(datasets).find(dataset, /* needed= */ false).expected();
    } catch (TrainyardException notFound) {
      // A clone does not need the data of its parent, and its own is checked later.
      return Optional.empty();
    }
  }

  private String datasetOf(Run parent, CloneRequest changes) {
    return Objects.requireNonNullElseGet(changes.dataset(), () -> datasetOf(parent));
  }

  /**
   * The settings for a frozen encoder do not suit one that is fine-tuned, nor the other way round.
   */
  private Hyperparameters settingsToChange(Run parent, CloneRequest changes) {
    Hyperparameters own = parent.training().hyperparameters();
    // Given epochs take the place of a time budget.
    Hyperparameters settings =
        changes.epochs() == null ? own : own.without(HyperparameterCatalog.TIME);
    Object wanted = changes.additional().get(HyperparameterCatalog.FINE_TUNE.key());
    if (wanted == null || wanted.equals(settings.fineTunes())) {
      Object encoder =
          changes.additional().getOrDefault(HyperparameterCatalog.ENCODER.key(), Encoder.NONE);
      return encoder.equals(Encoder.NONE) ? settings : withoutAugmentation(settings);
    } else if (!settings.fineTunes()) {
      return FineTuningRecipe.inPlaceOf(settings);
    }
    DatasetView data = datasets.find(datasetOf(parent, changes));
    return FineTuningRecipe.frozen(settings, data.trainingItems(), data.classes());
  }

  /** An encoder allows no augmentation, which the parent may have from its dataset's defaults. */
  private static Hyperparameters withoutAugmentation(Hyperparameters settings) {
    Hyperparameters rest = settings;
    for (HyperparameterDefinition<?> setting : HyperparameterCatalog.additional()) {
      if (setting.group() == HyperparameterDefinition.Group.AUGMENTATION) {
        rest = rest.without(setting);
      }
    }
    return rest;
  }

  private NewRun newRun(
      Run parent, Hyperparameters settings, Kind kind, @Nullable Checkpoint startFrom) {
    TrainingSpec spec =
        TrainingSpec.of(
            parent.training().model(),
            datasetOf(parent),
            settings,
            nameOf(parent),
            parent.annotations().tags(),
            isTrial(parent) ? null : parent.training().workers());
    return new NewRun(
        spec.derivedFrom(parent.training()),
        spec.dataset(),
        new Lineage(parent.id(), kind),
        startFrom,
        priorityOf(parent),
        GivenKeys.ofContinuation(parent.submission().given(), parent.training(), spec),
        List.of());
  }

  /** Leaves out hyperparameters that the model type of the new run does not have. */
  private TaskRequest requestOf(Run parent, ModelType model, Hyperparameters settings) {
    return new TaskRequest(
        datasetOf(parent),
        settings.epochs(),
        settings.batchSize(),
        settings.learningRate(),
        settings.seed(),
        isTrial(parent) ? null : parent.training().workers(),
        nameOf(parent),
        parent.annotations().tags(),
        priorityOf(parent),
        settings.additionalFor(model));
  }

  /** A trial has one worker and a low priority, which a run derived from it does not inherit. */
  private static boolean isTrial(Run parent) {
    return parent.submission().trial() != null;
  }

  private static int priorityOf(Run parent) {
    return isTrial(parent) ? 0 : parent.priority();
  }

  /** The name that a user has chosen; a generated name would then belong to several runs. */
  private static @Nullable String nameOf(Run parent) {
    String name = parent.annotations().name();
    boolean chosen =
        name != null && !name.isEmpty() && !RunNames.isGenerated(name, parent.training().model());
    return chosen ? name : null;
  }

  /** The parent's dataset name if it still refers to the same dataset, else the dataset's id. */
  private String datasetOf(Run parent) {
    String name = parent.training().dataset();
    String id = parent.datasetId();
    if (id == null) {
      return versionAtSubmission(parent);
    }
    try {
      return datasets.find(name).id().equals(id) ? name : id;
    } catch (TrainyardException e) {
      // The dataset was removed or the store is unavailable. The id is right in both cases.
      return id;
    }
  }

  /** A parent that has not started has only a name, which may mean a later version by now. */
  private String versionAtSubmission(Run parent) {
    String name = parent.training().dataset();
    try {
      DatasetView found = datasets.find(name);
      if (found.version() == null || !found.name().equals(name)) {
        return name;
      }
      return new DatasetReadiness.Answer.Ready(found.id(), datasets.versions(name))
          .idAt(parent.submission().submittedAt());
    } catch (TrainyardException e) {
      // Such a run waits for its dataset, as its parent does.
      return name;
    }
  }

  private static Checkpoint bestNetwork(Run parent) {
    RunResult result = parent.result();
    if (result == null || result.bestEpoch() == null) {
      throw illegalTransition(
          parent, "it has kept only its last network; runs that succeed with keep=best keep both");
    }
    return model(parent, result);
  }

  private static Checkpoint lastCheckpoint(Run parent) {
    RunResult result = parent.result();
    if (result != null) {
      Checkpoint model = model(parent, result);
      return result.hasOtherLastNetwork()
          ? parent
              .checkpoints()
              .newest()
              .orElseThrow(() ->
                  illegalTransition(
                      parent,
                      "only its best network is stored; continue from that one (--from best)"))
          : model;
    }
    return parent
        .resumeCheckpoint()
        .orElseThrow(() ->
            illegalTransition(parent, "it ended before its first checkpoint; retry it instead")
                .withReason(ReasonCode.RUN_WITHOUT_CHECKPOINT));
  }

  private static Checkpoint model(Run parent, RunResult result) {
    if (result.keptFrozenEncoder()) {
      throw illegalTransition(
          parent, "it has kept the frozen encoder; clone it with more epochs instead");
    }
    if (parent.modelRemoved()) {
      throw illegalTransition(
              parent, "its model has been removed, so there is nothing to continue from")
          .withReason(ReasonCode.RUN_WITHOUT_MODEL);
    }
    return new Checkpoint(
        result.modelId(),
        result.modelBytes(),
        result.epochs(),
        result.lastIteration(),
        result.validationAccuracy(),
        result.validationError(),
        null);
  }

  private static @Nullable Double appliedValue(Run run, SteerKey key) {
    return run.steering().requests().stream()
        .filter(steering -> steering.key() == key && steering.applied())
        .reduce((earlier, later) -> later)
        .map(Steering::value)
        .orElse(null);
  }

  private static boolean isStillStored(String blobId, RunRegistry registry) {
    return registry.runs().values().stream()
        .anyMatch(run ->
            Stream.concat(run.resumeCheckpoint().stream(), run.checkpoints().newest().stream())
                    .anyMatch(state -> state.blobId().equals(blobId))
                || run.hasModel(blobId));
  }

  private static void refuseScript(Run parent) {
    if (parent.isScript()) {
      throw RunErrors.of(
          ErrorCode.ILLEGAL_TRANSITION,
          "The run is that of a script, which Trainyard can neither continue nor clone, and can retry only if it was queued in this cluster. Start the script again instead.",
          parent.id());
    }
  }

  private static void requireEnded(Run parent, String instead) {
    if (!parent.hasEnded()) {
      throw illegalTransition(parent, "it has not ended; " + instead)
          .withReason(ReasonCode.RUN_NOT_ENDED);
    }
  }

  private static TrainyardException illegalTransition(Run parent, String why) {
    return RunErrors.of(
        ErrorCode.ILLEGAL_TRANSITION,
        "The run is " + parent.state() + ": " + why + ".",
        parent.id());
  }
}
