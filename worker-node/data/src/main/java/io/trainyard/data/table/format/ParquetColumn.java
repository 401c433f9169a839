package io.trainyard.data.table.format;

import io.trainyard.contract.codec.Words;
import io.trainyard.data.staging.DatasetErrors;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type.Repetition;

/**
 * A column of a Parquet file with one value in each row.
 *
 * @param path the names of the fields around it, and its own
 * @param definitionLevel how many of these fields may be missing
 */
record ParquetColumn(List<String> path, int definitionLevel, SchemaElement element) {
  private static final int MAX_DEPTH = 20;

  /** Throws INVALID_DATASET if a column has lists or maps. */
  static List<ParquetColumn> of(String file, List<SchemaElement> schema) {
    Iterator<SchemaElement> elements = schema.iterator();
    List<ParquetColumn> columns = new ArrayList<>();
    new ParquetColumn(List.of(), 0, elements.next()).addFields(file, elements, columns);
    return columns;
  }

  private void addFields(String file, Iterator<SchemaElement> elements, List<ParquetColumn> into) {
    for (int i = 0; i < element.getNum_children(); i++) {
      SchemaElement field = elements.next();
      List<String> inner = new ArrayList<>(path);
      inner.add(field.getName());
      if (field.getRepetition_type() == FieldRepetitionType.REPEATED || inner.size() > MAX_DEPTH) {
        throw DatasetErrors.invalidFile(
            "%s has lists in column %s: save it without this column, or with a column for each value."
                .formatted(file, Words.printable(inner.get(0))));
      }
      int optional = field.getRepetition_type() == FieldRepetitionType.OPTIONAL ? 1 : 0;
      ParquetColumn column = new ParquetColumn(inner, definitionLevel + optional, field);
      if (field.getNum_children() > 0) {
        column.addFields(file, elements, into);
      } else {
        into.add(column);
      }
    }
  }

  /** The row numbers of pandas have no name, as in its CSV files, so that they count as ids. */
  String title() {
    return String.join(".", path).replaceFirst("^__index_level_\\d+__$", "");
  }

  ColumnDescriptor descriptor() {
    PrimitiveTypeName type =
        element.getType() == org.apache.parquet.format.Type.BYTE_ARRAY
            ? PrimitiveTypeName.BINARY
            : PrimitiveTypeName.valueOf(element.getType().name());
    return new ColumnDescriptor(
        path.toArray(String[]::new),
        new PrimitiveType(Repetition.OPTIONAL, type, element.getType_length(), element.getName()),
        0,
        definitionLevel);
  }
}
