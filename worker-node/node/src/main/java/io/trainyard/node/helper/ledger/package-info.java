/** What each worker and each computer has contributed to a run. */
@org.jspecify.annotations.NullMarked
package io.trainyard.node.helper.ledger;
