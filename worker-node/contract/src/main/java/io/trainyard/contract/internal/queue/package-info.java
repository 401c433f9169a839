/**
 * What the command line and the nodes both need for queued scripts: the permission and the GPUs.
 */
@NullMarked
package io.trainyard.contract.internal.queue;

import org.jspecify.annotations.NullMarked;
