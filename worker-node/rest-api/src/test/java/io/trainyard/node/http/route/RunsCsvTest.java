package io.trainyard.node.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.RunView;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunsCsvTest {
  @Test
  void aRunIsALineWhoseTextsStayTexts() throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Golden.answer(Route.RUN).orElseThrow());
    json.put("name", "=1+1").put("notes", "a, \"b\"\nc").putArray("tags").add("@x").add("y");
    RunView run = Json.read(Json.bytes(json), RunView.class);

    BufferedReader csv = new BufferedReader(new StringReader(RunsCsv.of(List.of(run))));

    Iterator<List<String>> rows = Csv.rows(csv, ',');
    List<String> header = rows.next();
    List<String> cells = rows.next();
    assertThat(cells).hasSameSizeAs(header);
    assertThat(
            Stream.of("runId", "name", "notes", "tags", "epochs")
                .map(name -> cells.get(header.indexOf(name))))
        .containsExactly(
            run.runId(),
            "'=1+1",
            "a, \"b\"\nc",
            "'@x,y",
            Integer.toString(run.training().hyperparameters().epochs()));
    assertThat(rows).isExhausted();
  }

  @Test
  void theResultIsFollowedByAllHyperparametersAndThePerson() {
    String settings =
        HyperparameterCatalog.all().stream()
            .map(HyperparameterDefinition::key)
            .collect(Collectors.joining(","));

    assertThat(RunsCsv.of(List.of()).strip())
        .endsWith(
            "runId,name,state,model,dataset,datasetId,tags,notes,archived,searchId,trial,"
                + "submittedAt,startedAt,endedAt,metric,validationScore,testScore,estimate,low,high,"
                + "baseline,modelId,trainedEpochs,"
                + settings
                + ",submittedBy,project");
  }
}
