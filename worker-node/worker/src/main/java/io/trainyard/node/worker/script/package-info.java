/** Runs the queued scripts of the people whom the owner of this computer allows. */
@NullMarked
package io.trainyard.node.worker.script;

import org.jspecify.annotations.NullMarked;
