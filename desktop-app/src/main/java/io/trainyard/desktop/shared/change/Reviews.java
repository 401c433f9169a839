package io.trainyard.desktop.shared.change;

import java.util.List;
import java.util.stream.Stream;

/** Decides about several items in one step of Undo. Use it on the JavaFX thread. */
record Reviews(DatasetChanges changes, List<Review> all) {

  /** Gives the model's answers to the items that have no decision yet. */
  void accept() {
    decide(
        all.stream()
            .filter(review -> review.decision().isEmpty())
            .flatMap(review -> review.proposal().map(review::given).stream()));
  }

  /** Confirms the stored labels. Of several items, it skips those that have a decision. */
  void keep() {
    decide(
        all.stream()
            .filter(review -> all.size() == 1 || review.decision().isEmpty())
            .map(Review::subject)
            .filter(Subject::stored)
            .map(subject -> Decision.of(subject, Decision.Action.CONFIRM)));
  }

  void leaveOut() {
    decide(all.stream().map(review -> Decision.of(review.subject(), Decision.Action.LEAVE_OUT)));
  }

  /** Changes all labels as the user has changed one: other tags of the items stay. */
  void relabel(String before, String after) {
    LabelSet labels = changes.labels();
    decide(
        all.stream()
            .map(review -> review.given(labels.changedAlike(review.current(), before, after))));
  }

  void takeBack() {
    changes.change(
        draft -> draft.without(all.stream().map(review -> review.subject().key()).toList()));
  }

  private void decide(Stream<Decision> decisions) {
    List<Decision> made = changes.versions().get().isPresent() ? decisions.toList() : List.of();
    changes.change(draft -> draft.with(made));
  }
}
