/**
 * What the command line and the workers need to run queued scripts: the permission, the sandbox and
 * the GPUs.
 */
@NullMarked
package io.trainyard.system.script.queue;

import org.jspecify.annotations.NullMarked;
