/**
 * The interfaces and templates through which kinds of data and tasks contribute to a model's
 * export.
 */
@NullMarked
package io.trainyard.engine.export;

import org.jspecify.annotations.NullMarked;
