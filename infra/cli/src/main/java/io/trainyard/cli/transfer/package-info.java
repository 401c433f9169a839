/** The commands that export runs, models and datasets and import them in another cluster. */
@NullMarked
package io.trainyard.cli.transfer;

import org.jspecify.annotations.NullMarked;
