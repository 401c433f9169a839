/** What the engine asks of each kind of data, and the one list of the kinds. */
@NullMarked
package io.trainyard.engine.kind;

import org.jspecify.annotations.NullMarked;
