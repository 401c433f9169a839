/** Cells of a table: their text, and the numbers, dates and words that people write into them. */
@NullMarked
package io.trainyard.data.table.cell;

import org.jspecify.annotations.NullMarked;
