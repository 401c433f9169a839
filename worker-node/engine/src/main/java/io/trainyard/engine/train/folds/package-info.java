/**
 * K-fold cross-validation, which trains one network for each fold. Together they are the model.
 * Start reading at {@link io.trainyard.engine.train.folds.CrossValidationLoop}.
 */
@NullMarked
package io.trainyard.engine.train.folds;

import org.jspecify.annotations.NullMarked;
