/** K-fold cross-validation: one network for each fold, which together are the model. */
@NullMarked
package io.trainyard.engine.train.folds;

import org.jspecify.annotations.NullMarked;
