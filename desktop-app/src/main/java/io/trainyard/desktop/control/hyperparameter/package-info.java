/** The fields in which users change the hyperparameters of a run. */
@NullMarked
package io.trainyard.desktop.control.hyperparameter;

import org.jspecify.annotations.NullMarked;
