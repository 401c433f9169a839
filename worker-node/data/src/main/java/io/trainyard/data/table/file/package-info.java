/**
 * Table files: every format is converted to text, whose dialect is detected, and which is then read
 * row by row.
 */
@NullMarked
package io.trainyard.data.table.file;

import org.jspecify.annotations.NullMarked;
