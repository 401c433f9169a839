/**
 * The parts of pages that change a dataset: corrected labels, new items, and the version that they
 * make. Start at {@code DatasetChanges}.
 */
@NullMarked
package io.trainyard.desktop.shared.change;

import org.jspecify.annotations.NullMarked;
