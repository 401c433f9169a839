/** Receiving uploaded files and saving them to disk. */
@NullMarked
package io.trainyard.node.http.upload;

import org.jspecify.annotations.NullMarked;
