/** What takes the space in a home, and its backup. */
@NullMarked
package io.trainyard.localcluster.storage;

import org.jspecify.annotations.NullMarked;
