/**
 * Lets other computers join a local cluster. The gateway on the sharing computer is the only
 * program that they can reach. The tunnel on a joined computer offers the cluster's services there.
 */
@NullMarked
package io.trainyard.localcluster.sharing;

import org.jspecify.annotations.NullMarked;
