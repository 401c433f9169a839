package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.encoder.TextEmbedding;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.ModelParameters;
import io.trainyard.engine.model.ModelProvenance;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onnx.Onnx.ModelProto;

/**
 * Writes a zip with a model in ONNX format, a page that shows how to use it, and the programs on
 * that page. Thread-safe.
 */
public final class OnnxPackage {
  private OnnxPackage() {}

  /**
   * Writes the zip without closing the stream. The same model always gives the same bytes.
   *
   * @param preparation how the model's items are made from rows or pictures
   * @param weights asked only for a model with an encoder, and before anything is written
   */
  public static void write(
      ModelParameters model, Preparation preparation, WeightsSource weights, OutputStream to)
      throws IOException {
    ExamplePrograms programs =
        new AnswerCode(model).addTo(beginnings(model.provenance(), preparation));
    ModelProto graph = OnnxConverter.of(model, preparation, weights);
    Map<String, Path> tokenizer = tokenizer(model.provenance(), weights);
    StoredZipWriter zip = new StoredZipWriter(to);
    zip.add("model.onnx", graph::writeTo);
    add(zip, "README.md", OnnxReadme.of(model, preparation, programs));
    add(zip, "classify.py", programs.python());
    add(zip, "classify.mjs", programs.javaScript());
    add(zip, "Classify.java", programs.wholeJava());
    addFilesOfPrograms(zip, preparation, tokenizer);
    zip.finish();
  }

  /** The files of the model's encoder besides its weights, by name. */
  static Map<String, Path> tokenizer(ModelProvenance provenance, WeightsSource weights)
      throws IOException {
    List<WeightsFile> files =
        Encoder.of(provenance.hyperparameters()).map(Encoder::files).orElse(List.of());
    return files.size() < 2 ? Map.of() : Map.of(files.get(1).name(), weights.path(files.get(1)));
  }

  static void addFilesOfPrograms(
      StoredZipWriter zip, Preparation preparation, Map<String, Path> tokenizer)
      throws IOException {
    for (Map.Entry<String, Path> file : tokenizer.entrySet()) {
      zip.add(file.getKey(), out -> Files.copy(file.getValue(), out));
    }
    if (preparation instanceof TablePreparation table && !ColumnInputs.isSeparate(table)) {
      addNames(zip, "numbers.txt", NumberInput.class, table);
      addNames(zip, "texts.txt", CategoryInput.class, table);
    }
  }

  /** The example programs up to the point where they ask the model. */
  static ExamplePrograms beginnings(ModelProvenance provenance, Preparation preparation) {
    ExamplePrograms programs = programs(new ItemShape(provenance.itemShape()), preparation);
    return provenance.embedding().orElse(null) instanceof TextEmbedding texts
        ? new TextExamplePrograms(texts).addTo(programs)
        : programs;
  }

  private static ExamplePrograms programs(ItemShape shape, Preparation preparation) {
    if (preparation instanceof TablePreparation table) {
      return ColumnInputs.isSeparate(table)
          ? TableExamplePrograms.of(table)
          : WideTableExamplePrograms.of(table);
    }
    if (preparation instanceof SeriesPreparation) {
      return RecordingExamplePrograms.PROGRAMS;
    }
    return shape.pictureChannels() > 0
        ? PictureExamplePrograms.of(shape, (PicturePreparation) preparation)
        : ByteItemExamplePrograms.of(shape);
  }

  private static void addNames(
      StoredZipWriter zip, String file, Class<? extends InputColumn> kind, TablePreparation table)
      throws IOException {
    String names =
        ColumnInputs.only(kind, table)
            .map(column -> Words.safe(column.name()) + "\n")
            .collect(Collectors.joining());
    if (!names.isEmpty()) {
      add(zip, file, names);
    }
  }

  static void add(StoredZipWriter zip, String name, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    zip.add(name, out -> out.write(bytes));
  }
}
