/** Data-parallel training on several workers by local SGD (Stich 2019). */
@NullMarked
package io.trainyard.engine.train.parallel;

import org.jspecify.annotations.NullMarked;
