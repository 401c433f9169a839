/** The OpenAPI document and the documentation of all routes. */
@NullMarked
package io.trainyard.node.http.openapi;

import org.jspecify.annotations.NullMarked;
