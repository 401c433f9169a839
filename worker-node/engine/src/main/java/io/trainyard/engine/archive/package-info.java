/**
 * The parts that model files and checkpoints share: float arrays, their encoding, and zip entries.
 */
@NullMarked
package io.trainyard.engine.archive;

import org.jspecify.annotations.NullMarked;
