/** Formats that are converted to text with commas: workbooks of Excel, LibreOffice, and Weka. */
@NullMarked
package io.trainyard.data.table.format;

import org.jspecify.annotations.NullMarked;
