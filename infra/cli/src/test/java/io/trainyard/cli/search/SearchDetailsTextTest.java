package io.trainyard.cli.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.ExampleSearches;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.search.SearchConclusion;
import io.trainyard.contract.search.SearchView;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchDetailsTextTest {
  @Test
  void namesTheTrialsThatCannotBeToldFromTheBest() throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Json.bytes(ExampleSearches.finished()));
    json.putArray("withinNoise").add(1).add(3);

    assertThat(SearchDetailsText.outcome(Json.read(Json.bytes(json), SearchView.class)))
        .startsWith("Not significantly worse than the best trial: trials 1, 3.");
  }

  @Test
  void endsWithTheModelToUse() throws IOException {
    Ranking ranking =
        new Ranking(
            List.of(
                new Ranking.Place("w", Estimate.ofAccuracy(0.9, 0.5, 200, 200)),
                new Ranking.Place("d", Estimate.ofAccuracy(0.6, 0.5, 200, 200))));
    ObjectNode json = (ObjectNode) Json.tree(Json.bytes(ExampleSearches.finished()));
    json.putPOJO("conclusion", SearchConclusion.of(ranking, "w", "d", true));

    assertThat(SearchDetailsText.outcome(Json.read(Json.bytes(json), SearchView.class)))
        .endsWith(
            "The winner of the search is better than the default run: 90 % right against 60 % right on the same 200 items.",
            "Use the winner, run w.");
  }
}
