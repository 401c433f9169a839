/**
 * The home folder of one user, with the access token and the addresses of the running local
 * cluster.
 */
@NullMarked
package io.trainyard.localcluster.home;

import org.jspecify.annotations.NullMarked;
