package io.trainyard.node.run;

import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.JournalEvent.ModelLabelled;
import io.trainyard.contract.journal.JournalEvent.ModelRemoved;
import io.trainyard.contract.journal.JournalEvent.ModelUnlabelled;
import io.trainyard.node.run.JournalReducer.Transition;
import java.util.List;
import java.util.Optional;

/** R8: requests about models. A label belongs to one model, and a labelled model stays. */
final class ModelRules {
  private ModelRules() {}

  /** Returns empty if the event is not about a model. */
  static Optional<Transition> apply(RunEventContext context) {
    JournalEvent event = context.entry().event();
    if (event instanceof ModelLabelled labelled) {
      return Optional.of(label(context, labelled));
    }
    if (event instanceof ModelUnlabelled unlabelled) {
      return Optional.of(unlabel(context, unlabelled));
    }
    return event instanceof ModelRemoved removed
        ? Optional.of(remove(context, removed))
        : Optional.empty();
  }

  /** Refuses to remove a model that has a label; empty if it has none. */
  static Optional<Transition> refuseIfLabelled(RunEventContext context) {
    List<String> labels = context.registry().labelsOf(context.run().id());
    return labels.isEmpty()
        ? Optional.empty()
        : Optional.of(context.rejected("its model is labelled " + String.join(", ", labels)));
  }

  private static Transition label(RunEventContext context, ModelLabelled event) {
    if (!context.run().hasModel()) {
      return context.rejected("it has no model to be labelled");
    }
    RunRegistry registry = context.registry();
    return Transition.counted(registry.with(registry.labels().plus(event.label(), event.runId())));
  }

  private static Transition unlabel(RunEventContext context, ModelUnlabelled event) {
    RunRegistry registry = context.registry();
    return event.runId().equals(registry.labels().get(event.label()))
        ? Transition.counted(registry.with(registry.labels().minus(event.label())))
        : context.ignored("its model does not have this label");
  }

  private static Transition remove(RunEventContext context, ModelRemoved event) {
    if (!context.run().hasModel(event.modelId())) {
      return context.ignored("the run has no such model");
    }
    return refuseIfLabelled(context).orElseGet(() -> context.counted(context.run().withoutModel()));
  }
}
