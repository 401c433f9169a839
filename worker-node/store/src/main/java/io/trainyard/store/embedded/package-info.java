/** The stores of one computer: a SQLite database, and a file for each blob. */
@NullMarked
package io.trainyard.store.embedded;

import org.jspecify.annotations.NullMarked;
