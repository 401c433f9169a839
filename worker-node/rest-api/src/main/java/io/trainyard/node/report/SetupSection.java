package io.trainyard.node.report;

import io.trainyard.contract.internal.facts.Fact;
import io.trainyard.contract.internal.facts.RunFacts;
import io.trainyard.contract.internal.facts.RunFacts.Group;
import io.trainyard.contract.internal.text.Sentences;
import java.util.List;
import java.util.stream.Stream;

record SetupSection(ReportContent content) {
  record FactList(String title, List<Fact> facts) {}

  /**
   * A report is passed on, so it leaves out notes and the names of computers. It also leaves out
   * the exact scores, which would stand beside the verdict as a second result.
   */
  List<FactList> groups() {
    RunFacts facts =
        new RunFacts(
            content.run(),
            Sentences.PLAIN,
            ReportPage.TIME::format,
            content.datasetName(),
            content.dataset(),
            List.of());
    return Stream.of(Group.DATA, Group.MODEL, Group.SETTINGS, Group.TRAINING)
        .map(group -> new FactList(facts.title(group), facts.of(group)))
        .toList();
  }
}
