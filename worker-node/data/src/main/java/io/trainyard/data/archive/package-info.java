/** Reads untrusted zip archives, and what their folders say about splits and classes. */
@NullMarked
package io.trainyard.data.archive;

import org.jspecify.annotations.NullMarked;
