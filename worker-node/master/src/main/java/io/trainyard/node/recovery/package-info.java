/** Stored data whose records are lost: finds it, registers it again, or deletes it on request. */
@NullMarked
package io.trainyard.node.recovery;

import org.jspecify.annotations.NullMarked;
