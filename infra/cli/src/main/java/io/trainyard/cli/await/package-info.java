/** Waiting for futures, and polling for conditions. */
@NullMarked
package io.trainyard.cli.await;

import org.jspecify.annotations.NullMarked;
