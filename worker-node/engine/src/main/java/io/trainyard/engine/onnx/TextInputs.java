package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.engine.encoder.HashedWords;
import io.trainyard.engine.encoder.TextEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The inputs for the texts of a table: their lengths, their hashed words, and their tokens. */
record TextInputs(TextEmbedding step) {
  /** Starts the names of these inputs, and that of no column. */
  String prefix() {
    StringBuilder prefix = new StringBuilder("text_");
    while (startsColumn(prefix.toString())) {
      prefix.append('_');
    }
    return prefix.toString();
  }

  private boolean startsColumn(String prefix) {
    return step.table().inputs().stream().anyMatch(column -> column.name().startsWith(prefix));
  }

  /**
   * Adds all inputs of the table and the encoder, and returns the rows as the network takes them.
   */
  String add(OnnxGraph graph, WeightsSource weights) throws IOException {
    List<String> parts = new ArrayList<>();
    if (!step.table().inputs().isEmpty()) {
      parts.add(ColumnInputs.add(graph, step.table()));
    }
    parts.add(lengths(graph));
    parts.add(graph.input(prefix() + "words", TensorType.FLOAT, List.of(HashedWords.SIZE)));
    List<String> tokens = new ArrayList<>();
    for (int i = 0; step.encoder().isPresent() && i < step.table().texts().size(); i++) {
      tokens.add(
          graph.input(prefix() + "tokens" + i, TensorType.INT64, List.of(OnnxGraph.ANY_LENGTH)));
    }
    parts.addAll(step.addTo(graph, tokens, weights));
    return graph.add("Concat", parts, OnnxAttribute.of("axis", 1));
  }

  /** As {@link TextColumn#lengthNumber}. */
  private String lengths(OnnxGraph graph) {
    List<TextColumn> texts = step.table().texts();
    float[] ofEmpty = new float[texts.size()];
    for (int i = 0; i < ofEmpty.length; i++) {
      ofEmpty[i] = texts.get(i).lengthNumber(0);
    }
    String bytes = graph.input(prefix() + "lengths", TensorType.FLOAT, List.of(texts.size()));
    String positive = graph.add("Add", List.of(bytes, graph.floats(List.of(), 1)));
    String logarithm = graph.add("Log", List.of(positive));
    return graph.add("Add", List.of(logarithm, graph.floats(List.of(texts.size()), ofEmpty)));
  }

  /** The rows for the README's table of inputs. */
  String tableRows() {
    int texts = step.table().texts().size();
    List<String> rows = new ArrayList<>();
    rows.add("| input | `%slengths` | float32 | items x %d |".formatted(prefix(), texts));
    rows.add("| input | `%swords` | float32 | items x %d |".formatted(prefix(), HashedWords.SIZE));
    for (int i = 0; step.encoder().isPresent() && i < texts; i++) {
      rows.add("| input | `%stokens%d` | int64 | items x any length |".formatted(prefix(), i));
    }
    return String.join("\n", rows);
  }

  /** The README's paragraph about these inputs. */
  String about() {
    String columns =
        step.table().texts().stream()
            .map(text -> "%s (%d bytes)".formatted(Words.safe(text.name()), text.bytes()))
            .collect(Collectors.joining(", "));
    return ("The programs take one argument for each column of texts, and cut it to this length as"
                + " UTF-8: %s. `%slengths` has the bytes that remain. `%swords` tells which words"
                + " and parts of words occur; the programs show how.")
            .formatted(columns, prefix(), prefix())
        + (step.encoder().isEmpty()
            ? ""
            : " The tokens are the ids from `tokenizer.json`. For several items at once, fill"
                + " shorter rows with -1.");
  }
}
