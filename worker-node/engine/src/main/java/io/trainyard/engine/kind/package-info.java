/** What the engine asks of each kind of data. */
@NullMarked
package io.trainyard.engine.kind;

import org.jspecify.annotations.NullMarked;
