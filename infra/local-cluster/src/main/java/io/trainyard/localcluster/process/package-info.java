/** Child processes: how they start, log and exit, and how to find them after a crash. */
@NullMarked
package io.trainyard.localcluster.process;

import org.jspecify.annotations.NullMarked;
