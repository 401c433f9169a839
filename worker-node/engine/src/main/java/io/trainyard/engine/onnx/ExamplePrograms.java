package io.trainyard.engine.onnx;

import java.util.Map;

/**
 * Programs for a model, or their beginnings, which end when they have filled the variable {@code
 * inputs}. In Java that is within {@code main}, which also has {@code runtime}.
 *
 * @param javaEnd what follows the statements of {@code main}
 */
record ExamplePrograms(String python, String javaScript, String java, String javaEnd) {

  /** Programs whose class in Java has no method but {@code main}. */
  ExamplePrograms(String python, String javaScript, String java) {
    this(python, javaScript, java, "  }\n}\n");
  }

  /** The programs with more statements. */
  ExamplePrograms followedBy(String morePython, String moreJavaScript, String moreJava) {
    return new ExamplePrograms(
        python + morePython, javaScript + moreJavaScript, java + moreJava, javaEnd);
  }

  /** The programs with more imports. */
  ExamplePrograms precededBy(String morePython, String moreJavaScript, String moreJava) {
    return new ExamplePrograms(
        morePython + python, moreJavaScript + javaScript, moreJava + java, javaEnd);
  }

  String wholeJava() {
    return java + javaEnd;
  }

  /** Replaces names in capitals, such as ROWS. */
  static String fill(String template, Map<String, String> values) {
    String filled = template;
    for (Map.Entry<String, String> value : values.entrySet()) {
      filled = filled.replace(value.getKey(), value.getValue());
    }
    return filled;
  }
}
