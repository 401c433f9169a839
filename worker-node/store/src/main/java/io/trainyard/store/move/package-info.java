/** Copies everything from one kind of stores to the other, and checks the copy. */
@NullMarked
package io.trainyard.store.move;

import org.jspecify.annotations.NullMarked;
