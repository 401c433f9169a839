/** The node's web server: router, requests and responses, executors, limits and errors. */
@NullMarked
package io.trainyard.node.http;

import org.jspecify.annotations.NullMarked;
