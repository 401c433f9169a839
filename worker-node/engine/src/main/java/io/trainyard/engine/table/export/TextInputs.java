package io.trainyard.engine.table.export;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.engine.encoder.HashedWords;
import io.trainyard.engine.encoder.TextEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The inputs for the texts of a table: their lengths, their hashed words, and their tokens. */
record TextInputs(TextEmbedding embedding) {
  /** Returns a prefix for the names of these inputs with which no column's name starts. */
  private String prefix() {
    StringBuilder prefix = new StringBuilder("text_");
    while (startsColumn(prefix.toString())) {
      prefix.append('_');
    }
    return prefix.toString();
  }

  private boolean startsColumn(String prefix) {
    return embedding.table().inputs().stream().anyMatch(column -> column.name().startsWith(prefix));
  }

  /**
   * Adds all inputs of the table and the encoder, and returns the rows as the network takes them.
   */
  String add(OnnxGraph graph, WeightsSource weights) throws IOException {
    List<String> parts = new ArrayList<>();
    if (!embedding.table().inputs().isEmpty()) {
      parts.add(ColumnInputs.add(graph, embedding.table()));
    }
    parts.add(lengths(graph));
    parts.add(graph.input(prefix() + "words", TensorType.FLOAT, List.of(HashedWords.SIZE)));
    List<String> tokens =
        tokenInputs().stream()
            .map(name -> graph.input(name, TensorType.INT64, List.of(OnnxGraph.ANY_LENGTH)))
            .toList();
    parts.addAll(embedding.addTo(graph, tokens, weights));
    return graph.concat(1, parts);
  }

  /** Computes {@link TextColumn#lengthNumber} in the graph. */
  private String lengths(OnnxGraph graph) {
    List<TextColumn> texts = embedding.table().texts();
    float[] ofEmpty = new float[texts.size()];
    for (int i = 0; i < ofEmpty.length; i++) {
      ofEmpty[i] = texts.get(i).lengthNumber(0);
    }
    String bytes = graph.input(prefix() + "lengths", TensorType.FLOAT, List.of(texts.size()));
    String positive = graph.apply("Add", bytes, graph.scalar(1));
    String logarithm = graph.apply("Log", positive);
    return graph.apply("Add", logarithm, graph.row(ofEmpty));
  }

  private List<String> tokenInputs() {
    int count = embedding.encoder().isPresent() ? embedding.table().texts().size() : 0;
    return IntStream.range(0, count).mapToObj(i -> prefix() + "tokens" + i).toList();
  }

  /** Adds what the programs and the README say about these inputs. */
  Templates addTo(Templates table) {
    List<TextColumn> texts = embedding.table().texts();
    List<String> examples =
        texts.stream().map(text -> ExampleRowCode.text(text.example())).toList();
    return table
        .with("npm", " crc-32")
        .with("prefix", prefix())
        .with("texts", texts.size())
        .with("tokenInputs", tokenInputs())
        .with("size", HashedWords.SIZE)
        .with("length", HashedWords.LENGTH)
        .withOptional("maxTokens", embedding.encoder().map(TextEmbedding::maxTokens).orElse(null))
        .withList("sizes", texts.stream().map(TextColumn::bytes))
        .withList(
            "limits",
            texts.stream().map(text -> Words.safe(text.name()) + " (" + text.bytes() + " bytes)"))
        .withList("examples", examples.stream())
        .withList("javaExamples", examples.stream().map(ExampleRowCode::ascii));
  }
}
