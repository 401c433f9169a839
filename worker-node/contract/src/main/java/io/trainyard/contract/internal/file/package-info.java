/**
 * Files that behave alike on all systems, their digests, and resources. It is no part of the
 * released API.
 */
@NullMarked
package io.trainyard.contract.internal.file;

import org.jspecify.annotations.NullMarked;
