/**
 * The tasks of classification and regression with their losses, metrics and calibration. The name
 * is plural because builds and Git treat every folder named target as Maven's output.
 */
@NullMarked
package io.trainyard.engine.targets;

import org.jspecify.annotations.NullMarked;
