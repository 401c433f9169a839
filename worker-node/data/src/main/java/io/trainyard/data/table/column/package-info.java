/**
 * Columns of a table: what their cells have in common, and what becomes of each column. A column is
 * judged by all its cells, not by the first ones.
 */
@NullMarked
package io.trainyard.data.table.column;

import org.jspecify.annotations.NullMarked;
