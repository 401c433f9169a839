/** Event streams, sent as server-sent events through a bounded queue for each client. */
@NullMarked
package io.trainyard.node.http.stream;

import org.jspecify.annotations.NullMarked;
