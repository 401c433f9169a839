package io.trainyard.engine.table.export;

import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.data.table.cell.CellParts;
import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Computes {@link CellParts} in an ONNX graph. ONNX can only test whether a string matches a
 * pattern, so a number is assembled from the bits of its digits.
 *
 * @param cells the tensor of one column's strings, with missing values filled
 */
record OnnxCellParts(OnnxGraph graph, String cells) {
  private static final String WRAPPING = "[ \\t\\r\\n\\x{A0}\"'\\[\\]{}]*";

  /** The patterns of the digits in which the bits 1, 2, 4 and 8 are set. */
  private static final List<String> BITS = List.of("[13579]", "[2367]", "[4-7]", "[89]");

  /** Returns one tensor for each part of a column. */
  static List<String> of(OnnxGraph graph, CategoryInput column, String texts) {
    if (column.parts().isEmpty()) {
      return List.of();
    }
    String gaps = String.join("|", CategoryKeys.gaps(column));
    String gap = graph.add("RegexFullMatch", List.of(texts), OnnxAttribute.of("pattern", gaps));
    String filled = graph.apply("Where", gap, graph.texts(List.of(column.fill())), texts);
    return column.parts().stream().map(new OnnxCellParts(graph, filled)::of).toList();
  }

  private String of(CellPart part) {
    String text = Pattern.quote(part.text());
    return switch (part.kind()) {
      case ITEM -> matches("(.*[|;,])?" + WRAPPING + text + WRAPPING + "([|;,].*)?");
      case LETTERS -> matches("\\PL*(\\pL+\\PL+){" + part.position() + "}" + text + "(\\PL.*)?");
      case LEADING -> digitsMatch(part, "0*" + part.text().replace("x", "\\d"));
      case NUMBER -> number(part);
    };
  }

  private String number(CellPart part) {
    List<String> terms = new ArrayList<>();
    for (int digit = 0, unit = 1; digit < CellParts.MAX_DIGITS; digit++, unit *= 10) {
      for (int bit = 0; bit < BITS.size(); bit++) {
        String bitIsSet = digitsMatch(part, "\\d*" + BITS.get(bit) + "\\d{" + digit + "}");
        terms.add(graph.apply("Mul", bitIsSet, graph.scalar((float) (unit << bit))));
      }
    }
    String value = graph.cast(graph.add("Sum", terms), TensorType.DOUBLE);
    String centred = graph.apply("Sub", value, graph.doubles(part.mean()));
    String scaled = graph.apply("Div", centred, graph.doubles(part.deviation()));
    String usable = digitsMatch(part, "0*\\d{1," + CellParts.MAX_DIGITS + "}");
    return graph.apply("Mul", graph.cast(scaled, TensorType.FLOAT), usable);
  }

  private String digitsMatch(CellPart part, String digits) {
    return matches("\\D*(\\d+\\D+){" + part.position() + "}" + digits + "(\\D.*)?");
  }

  /** Returns a float tensor with 1 where the cell matches, and 0 elsewhere. */
  private String matches(String pattern) {
    return graph.cast(
        graph.add("RegexFullMatch", List.of(cells), OnnxAttribute.of("pattern", "(?is)" + pattern)),
        TensorType.FLOAT);
  }
}
