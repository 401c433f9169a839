/**
 * Checkpoints, from which a training resumes: their content, their file format, and their timing.
 */
@NullMarked
package io.trainyard.engine.checkpoint;

import org.jspecify.annotations.NullMarked;
