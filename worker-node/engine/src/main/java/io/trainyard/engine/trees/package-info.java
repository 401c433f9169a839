/** Decision trees that answer beside a network. XGBoost grows them; answering needs only Java. */
@NullMarked
package io.trainyard.engine.trees;

import org.jspecify.annotations.NullMarked;
