package io.trainyard.desktop.kind.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.desktop.kind.ExampleRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class TableItemsTest {
  @Test
  void theExampleRequestHasEachColumn() throws IOException {
    TablePreparation table = ShipTable.preparation();

    ExampleRequest example = new TableItems(table).exampleRequest();

    assertThat(Json.read(example.body().getBytes(StandardCharsets.UTF_8), ItemRequest.class).row())
        .containsOnlyKeys(table.learnedColumns());
  }

  @Test
  void theCommandQuotesCellsAndAvoidsAProxy() {
    ExampleRequest example = new ExampleRequest(false, "application/json", "O'Brien $HOME");

    assertThat(example.curl(URI.create("http://127.0.0.1:5000/p"), "t"))
        .startsWith("curl --noproxy 127.0.0.1 'http://127.0.0.1:5000/p'")
        .endsWith("--data-binary 'O'\\''Brien $HOME'");
  }
}
