package io.trainyard.cli.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.cli.ExampleSearches;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.search.SearchView;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SearchDetailsTextTest {
  @Test
  void namesTheTrialsThatCannotBeToldFromTheBest() throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Json.bytes(ExampleSearches.finished()));
    json.putArray("withinNoise").add(1).add(3);

    assertThat(SearchDetailsText.outcome(Json.read(Json.bytes(json), SearchView.class)))
        .startsWith("Within the noise of the best trial: trials 1, 3.");
  }
}
