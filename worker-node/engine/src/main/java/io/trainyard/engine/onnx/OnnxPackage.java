package io.trainyard.engine.onnx;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.item.ItemShape;
import io.trainyard.engine.archive.StoredZipWriter;
import io.trainyard.engine.model.ModelParameters;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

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
   */
  public static void write(ModelParameters model, Preparation preparation, OutputStream to)
      throws IOException {
    ExamplePrograms programs = programs(model.provenance().layout().itemShape(), preparation);
    StoredZipWriter zip = new StoredZipWriter(to);
    zip.add("model.onnx", OnnxConverter.of(model, preparation)::writeTo);
    add(zip, "README.md", OnnxReadme.of(model.provenance(), preparation, programs));
    add(zip, "classify.py", programs.python());
    add(zip, "classify.mjs", programs.javaScript());
    add(zip, "Classify.java", programs.java());
    if (preparation instanceof TablePreparation table && !ColumnInputs.isSeparate(table)) {
      addNames(zip, "numbers.txt", NumberInput.class, table);
      addNames(zip, "texts.txt", CategoryInput.class, table);
    }
    zip.finish();
  }

  private static ExamplePrograms programs(ItemShape shape, Preparation preparation) {
    if (preparation instanceof TablePreparation table) {
      return ColumnInputs.isSeparate(table)
          ? TableExamplePrograms.of(table)
          : WideTableExamplePrograms.of(table);
    }
    return shape.pictureChannels() > 0
        ? PictureExamplePrograms.of(shape, ((PicturePreparation) preparation).fit())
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

  private static void add(StoredZipWriter zip, String name, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    zip.add(name, out -> out.write(bytes));
  }
}
