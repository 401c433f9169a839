/** Audits of a running cluster: replays the journal and verifies the stored blobs. */
@NullMarked
package io.trainyard.node.audit;

import org.jspecify.annotations.NullMarked;
