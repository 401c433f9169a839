/** The local cluster: real services and nodes as child processes of one supervisor. */
@NullMarked
package io.trainyard.localcluster;

import org.jspecify.annotations.NullMarked;
