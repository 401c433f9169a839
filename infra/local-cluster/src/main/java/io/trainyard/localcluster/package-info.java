/** The services and topologies of a local cluster, and its exceptions. The subpackages run it. */
@NullMarked
package io.trainyard.localcluster;

import org.jspecify.annotations.NullMarked;
