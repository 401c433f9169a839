/** The people who share a cluster: their roles, their tokens and what they are refused. */
@NullMarked
package io.trainyard.contract.team;

import org.jspecify.annotations.NullMarked;
