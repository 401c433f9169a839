package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.Remarks;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.encoder.TextEmbedding;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the page beside an ONNX file, which shows how to use it. */
final class OnnxReadme {
  /** The versions with which the Java programs are tested. */
  static final String ONNX_RUNTIME = "1.23.2";

  static final String TOKENIZERS = "`ai.djl.huggingface:tokenizers:0.29.0`";

  private static final String TEXT =
      """
      # %s model as ONNX

      `model.onnx` runs with [ONNX Runtime](https://onnxruntime.ai) 1.16 or later. It contains the scaling of
      the inputs and %s.

      | | name | type | shape |
      |---|---|---|---|
      %s
      %s

      %s

      ## Python
      `pip install onnxruntime%s`, then `python classify.py%s`:

      ```python
      %s```

      ## JavaScript
      `npm install onnxruntime-node%s`, then `node classify.mjs%s`. In a browser, import `onnxruntime-web`
      instead%s:

      ```javascript
      %s```

      ## Java
      `java -cp %s Classify.java%s` with Java 17 or later, and the library
      `com.microsoft.onnxruntime:onnxruntime` from Maven Central%s:

      ```java
      %s```
      """;

  private static final String CLASS_OUTPUTS =
      """
      | output | `%s` | text | items |
      | output | `%s` | float32 | items x %d |
      """;

  private static final String ABOUT_CLASSES =
      "The label is %s. The probabilities%s have these classes, in this order: %s.";

  private static final String ABOUT_UNFAMILIAR =
      """


      `%s` is true for an item that is unlike the training data; the programs then print that word after the
      answer. For this test, the graph contains the lowest and highest value of each column, or means of at least
      five training items, but no training item.""";

  private OnnxReadme() {}

  static String of(ModelParameters model, Preparation preparation, ExamplePrograms programs) {
    ModelProvenance provenance = model.provenance();
    ItemShape shape = new ItemShape(provenance.itemShape());
    Optional<TextInputs> texts = textInputs(provenance);
    boolean tokens = texts.flatMap(inputs -> inputs.step().encoder()).isPresent();
    boolean table = preparation instanceof TablePreparation;
    boolean pictures =
        !table && !(preparation instanceof SeriesPreparation) && shape.pictureChannels() > 0;
    String argument = argument(provenance, preparation);
    return TEXT.formatted(
        provenance.model(),
        NumberLabel.of(preparation) == null ? "the names of the classes" : "of the answer",
        inputRows(provenance, preparation),
        outputs(model, preparation),
        aboutItems(provenance, preparation),
        pictures ? " pillow" : tokens ? " tokenizers" : "",
        argument,
        programs.python(),
        pictures
            ? " sharp"
            : (texts.isPresent() ? " crc-32" : "") + (tokens ? " @huggingface/tokenizers" : ""),
        argument,
        pictures ? " and take the pixels from a canvas" : "",
        programs.javaScript(),
        tokens ? "CLASSPATH" : "onnxruntime-" + ONNX_RUNTIME + ".jar",
        argument,
        pictures && ((PicturePreparation) preparation).fit() != Fit.PAD
            ? ". The picture must have %d x %d pixels already"
                .formatted(shape.length(1), shape.length(0))
            : tokens ? ", and " + TOKENIZERS + " with its dependencies" : "",
        programs.wholeJava());
  }

  private static String outputs(ModelParameters model, Preparation preparation) {
    boolean number = NumberLabel.of(preparation) != null;
    String rows =
        number
            ? PredictedNumber.COLUMNS.stream()
                .map(
                    name ->
                        "| output | `"
                            + outputName(name, preparation)
                            + "` | float64 | items x 1 |\n")
                .collect(Collectors.joining())
            : CLASS_OUTPUTS.formatted(
                outputName("label", preparation),
                outputName("probabilities", preparation),
                model.provenance().classes());
    String about = number ? NumberOutputs.ABOUT : aboutClasses(model);
    String mark = outputName(Remarks.UNFAMILIAR, preparation);
    return model.familiarity() == null
        ? rows + "\n" + about
        : rows
            + "| output | `"
            + mark
            + "` | bool | items |\n\n"
            + about
            + ABOUT_UNFAMILIAR.formatted(mark);
  }

  private static String aboutClasses(ModelParameters model) {
    List<String> labels = model.provenance().labels().stream().map(OnnxReadme::plain).toList();
    return ABOUT_CLASSES.formatted(
        model.threshold() == null
            ? "the most probable class"
            : "%s from a probability of %s, and else %s"
                .formatted(labels.get(1), model.threshold(), labels.get(0)),
        model.provenance().temperature() == null ? "" : " are calibrated, and",
        String.join(", ", labels));
  }

  static String argument(ModelProvenance provenance, Preparation preparation) {
    if (preparation instanceof TablePreparation table) {
      return " TEXT".repeat(table.texts().size());
    }
    if (preparation instanceof SeriesPreparation) {
      return " RECORDING";
    }
    return new ItemShape(provenance.itemShape()).pictureChannels() > 0 ? " PICTURE" : " ITEM";
  }

  private static Optional<TextInputs> textInputs(ModelProvenance provenance) {
    return provenance.embedding().orElse(null) instanceof TextEmbedding texts
        ? Optional.of(new TextInputs(texts))
        : Optional.empty();
  }

  /** The rows of a table with the columns kind, name, type and shape. */
  static String inputRows(ModelProvenance provenance, Preparation preparation) {
    if (preparation instanceof SeriesPreparation series) {
      return new RecordingInput(series).tableRow();
    }
    if (!(preparation instanceof TablePreparation table)) {
      return input(new ItemShape(provenance.itemShape()));
    }
    List<String> rows = new ArrayList<>();
    if (!table.inputs().isEmpty()) {
      rows.add(inputs(table));
    }
    textInputs(provenance).ifPresent(texts -> rows.add(texts.tableRows()));
    return String.join("\n", rows);
  }

  /** The paragraphs about the inputs and the encoder. */
  static String aboutItems(ModelProvenance provenance, Preparation preparation) {
    List<String> paragraphs = new ArrayList<>();
    if (!(preparation instanceof TablePreparation table && table.inputs().isEmpty())) {
      paragraphs.add(about(new ItemShape(provenance.itemShape()), preparation));
    }
    textInputs(provenance).ifPresent(texts -> paragraphs.add(texts.about()));
    Encoder.of(provenance.hyperparameters()).map(OnnxReadme::credit).ifPresent(paragraphs::add);
    return String.join("\n\n", paragraphs);
  }

  private static String credit(Encoder encoder) {
    return "The graph contains the pretrained weights of https://huggingface.co/%s, converted to ONNX. Their licence is %s."
        .formatted(encoder.files().get(0).repository(), encoder.licence());
  }

  private static String input(ItemShape shape) {
    return "| input | `%s` | uint8 | items x %s |"
        .formatted(ByteItemInput.nameFor(shape), shape.toString().replace("x", " x "));
  }

  /** Repeats what {@link OnnxGraph#output} does if a column has the name. */
  private static String outputName(String name, Preparation preparation) {
    if (!(preparation instanceof TablePreparation table) || !ColumnInputs.isSeparate(table)) {
      return name;
    }
    List<String> columns = table.inputs().stream().map(InputColumn::name).toList();
    String free = name;
    for (int number = 1; columns.contains(free); number++) {
      free = name + "_" + number;
    }
    return free;
  }

  private static String inputs(TablePreparation table) {
    if (ColumnInputs.isSeparate(table)) {
      return "| inputs | the columns below | float64 for numbers, text for others | items x 1 |";
    }
    long numbers = ColumnInputs.only(NumberInput.class, table).count();
    long texts = ColumnInputs.only(CategoryInput.class, table).count();
    String first = "| input | `numbers` | float64 | items x %d |".formatted(numbers);
    String second = "| input | `texts` | text | items x %d |".formatted(texts);
    return numbers > 0 && texts > 0 ? first + "\n" + second : numbers > 0 ? first : second;
  }

  private static String about(ItemShape shape, Preparation preparation) {
    if (preparation instanceof TablePreparation table) {
      return ColumnInputs.isSeparate(table) ? columns(table.inputs()) : manyColumns();
    }
    if (preparation instanceof SeriesPreparation series) {
      return new RecordingInput(series).about();
    }
    if (shape.pictureChannels() == 0) {
      return "An item has " + shape + " numbers from 0 to 255, row by row.";
    }
    return "A picture has %d rows from top to bottom, each with %d pixels of %s from 0 to 255. %s%s"
        .formatted(
            shape.length(0),
            shape.length(1),
            shape.pictureChannels() == 1 ? "brightness" : "red, green and blue",
            fit((PicturePreparation) preparation),
            limits((PicturePreparation) preparation));
  }

  private static String limits(PicturePreparation preparation) {
    if (preparation.fit() != Fit.PAD) {
      return " The libraries for Python and JavaScript scale pictures in a slightly different way, so the probability can differ by a few percent from that of `trainyard predict`.";
    }
    return preparation.white() == null
        ? ""
        : " In pictures with 16 bits, %s is white. The program in JavaScript cannot apply that, and the one in Python only to grey pictures; convert the others to 8 bits first."
            .formatted(preparation.white());
  }

  private static String fit(PicturePreparation preparation) {
    return switch (preparation.fit()) {
      case STRETCH ->
          "The model learned from pictures that were scaled to this size, whatever their"
              + " proportions.";
      case PAD ->
          "The model learned from pictures that were turned upright, scaled to the largest size"
              + " that fits, and centred; the rest has the median colour of the picture's border.";
      case DRAWING ->
          "The model learned from light strokes on a dark background, in the middle of the"
              + " picture.";
    };
  }

  private static String manyColumns() {
    return "`numbers.txt` and `texts.txt` list the columns of each input, in order. Empty cells are"
        + " NaN or an empty text. Dates are seconds since 1970 in UTC, times seconds since"
        + " midnight, and yes and no are 1 and 0.";
  }

  private static String columns(List<InputColumn> columns) {
    return "Empty cells are NaN or an empty text.\n\n| column | value |\n|---|---|\n"
        + columns.stream()
            .map(column -> "| %s | %s |".formatted(plain(column.name()), value(column)))
            .collect(Collectors.joining("\n"));
  }

  private static String value(InputColumn column) {
    if (column instanceof CategoryInput category) {
      return category.values().stream().map(OnnxReadme::plain).collect(Collectors.joining(", "))
          + ", or another text";
    }
    return switch (((NumberInput) column).syntax()) {
      case DECIMAL_POINT, DECIMAL_COMMA -> "a number";
      case YES_NO -> "1 for yes, 0 for no";
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST ->
          "seconds since 1970 in UTC (from 1979 on also ms, µs or ns)";
      case TIME -> "seconds since midnight";
    };
  }

  private static String plain(String name) {
    return Words.safe(name).replace("|", "\\|");
  }
}
