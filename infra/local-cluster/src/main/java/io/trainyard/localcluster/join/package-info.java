/** The two ends of joining: one computer invites, and the other joins and later leaves. */
@NullMarked
package io.trainyard.localcluster.join;

import org.jspecify.annotations.NullMarked;
