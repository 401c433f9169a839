/** Tables: the form for a row or a text, and the files that their models take. */
@NullMarked
package io.trainyard.desktop.kind.table;

import org.jspecify.annotations.NullMarked;
