/** The interfaces between REST routes and the rest of a node. Most calls block. */
@NullMarked
package io.trainyard.node.service;

import org.jspecify.annotations.NullMarked;
