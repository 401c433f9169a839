package io.trainyard.data.table.format;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type.Repetition;

/**
 * A column of a Parquet file.
 *
 * @param path the names of the fields around it, and its own; they end at a list or a map
 * @param definitionLevel how many of these fields may be missing or empty
 * @param repeated whether it belongs to a list or a map, and so has any number of values in a row
 * @param repetitionLevel in how many lists it lies
 */
record ParquetColumn(
    List<String> path,
    int definitionLevel,
    boolean repeated,
    int repetitionLevel,
    SchemaElement element) {
  private static final int MAX_DEPTH = 100;

  /** The columns in the order in which a row group has them. */
  static List<ParquetColumn> of(List<SchemaElement> schema) {
    Iterator<SchemaElement> elements = schema.iterator();
    List<ParquetColumn> columns = new ArrayList<>();
    new ParquetColumn(List.of(), 0, false, 0, elements.next()).addFields(elements, 0, columns);
    return columns;
  }

  private void addFields(Iterator<SchemaElement> elements, int depth, List<ParquetColumn> into) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException("fields are nested too deeply");
    }
    for (int i = 0; i < element.getNum_children(); i++) {
      ParquetColumn column = inner(elements.next());
      if (column.element.getNum_children() > 0) {
        column.addFields(elements, depth + 1, into);
      } else {
        into.add(column);
      }
    }
  }

  private ParquetColumn inner(SchemaElement field) {
    List<String> inner = new ArrayList<>(path);
    if (!repeated) {
      inner.add(field.getName());
    }
    boolean several =
        field.getRepetition_type() == FieldRepetitionType.REPEATED
            || field.getConverted_type() == ConvertedType.LIST
            || field.getConverted_type() == ConvertedType.MAP;
    int optional = field.getRepetition_type() == FieldRepetitionType.OPTIONAL ? 1 : 0;
    int list = field.getRepetition_type() == FieldRepetitionType.REPEATED ? 1 : 0;
    return new ParquetColumn(
        inner,
        definitionLevel + optional + list,
        repeated || several,
        repetitionLevel + list,
        field);
  }

  /**
   * The row numbers of pandas and Dask have no name, as in CSV files, so that they count as ids.
   */
  String title() {
    return String.join(".", path).replaceFirst("^__(index_level_\\d+|null_dask_index)__$", "");
  }

  ColumnDescriptor descriptor() {
    PrimitiveTypeName type =
        element.getType() == org.apache.parquet.format.Type.BYTE_ARRAY
            ? PrimitiveTypeName.BINARY
            : PrimitiveTypeName.valueOf(element.getType().name());
    return new ColumnDescriptor(
        path.toArray(String[]::new),
        new PrimitiveType(Repetition.OPTIONAL, type, element.getType_length(), element.getName()),
        repetitionLevel,
        definitionLevel);
  }
}
