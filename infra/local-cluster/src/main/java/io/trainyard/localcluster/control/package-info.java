/** The supervisor process, and the client that sends requests to it. */
@NullMarked
package io.trainyard.localcluster.control;

import org.jspecify.annotations.NullMarked;
