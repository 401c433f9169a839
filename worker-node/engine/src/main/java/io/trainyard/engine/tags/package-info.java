/**
 * Multi-label classification, in which an item has any number of tags: its loss, calibration,
 * metrics and export.
 */
@NullMarked
package io.trainyard.engine.tags;

import org.jspecify.annotations.NullMarked;
