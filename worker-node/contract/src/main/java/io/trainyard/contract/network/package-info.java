/** What a network does inside while it learns. */
@NullMarked
package io.trainyard.contract.network;

import org.jspecify.annotations.NullMarked;
