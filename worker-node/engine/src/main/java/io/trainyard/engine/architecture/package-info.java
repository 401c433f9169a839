/**
 * The layers of each model type: MLP, CNN and LSTM, and their variants for tables and recordings.
 */
@NullMarked
package io.trainyard.engine.architecture;

import org.jspecify.annotations.NullMarked;
