/** The interfaces that each kind of data, such as tables or pictures, implements for the engine. */
@NullMarked
package io.trainyard.engine.kind;

import org.jspecify.annotations.NullMarked;
