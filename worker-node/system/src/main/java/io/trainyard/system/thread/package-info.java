/** Creates background threads that have a name and let the program exit. */
@NullMarked
package io.trainyard.system.thread;

import org.jspecify.annotations.NullMarked;
