/** The runs of users' scripts in the master: their batches, contact and files. */
@NullMarked
package io.trainyard.node.script;

import org.jspecify.annotations.NullMarked;
