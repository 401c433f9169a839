/** Assigns queued runs to workers, and takes them back from workers that are lost. */
@NullMarked
package io.trainyard.node.master.dispatch;

import org.jspecify.annotations.NullMarked;
