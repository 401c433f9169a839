package io.trainyard.node.http.predict;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.node.http.QueryParameterCheck;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.Predictor;
import io.vertx.ext.web.RoutingContext;

/**
 * What a request for many predictions asks for, without its items.
 *
 * @param body the format of the request's body
 * @param top how many classes to return for each item
 * @param probabilities whether CSV of two classes ends with a column for each
 * @param remarks whether CSV has the columns for the remarks of each item
 * @param totals whether to answer with the total of each series of a forecast
 * @param csv whether to answer with CSV instead of JSON, unless {@code coco} asks for COCO
 */
record PredictionsQuery(
    String model,
    BodyFormat body,
    int top,
    Invert invert,
    Fit fit,
    Predictor.RowOptions rows,
    boolean remarks,
    boolean probabilities,
    boolean totals,
    boolean csv,
    boolean coco,
    boolean pretty) {
  private static final int DEFAULT_TOP = 3;
  private static final int MAX_TOP = 1000;

  /** Reads the headers and query parameters. Throws a TrainyardException if one is not valid. */
  static PredictionsQuery of(RoutingContext routing) {
    RouteRequest request = RouteRequest.of(Route.MODEL_PREDICTIONS, routing, new byte[0]);
    boolean csv = request.options().csv();
    return new PredictionsQuery(
        request.pathParameter("model"),
        BodyFormat.of(request.mediaType()),
        request.intParameter("top", csv ? 1 : DEFAULT_TOP, 1, MAX_TOP),
        request.enumParameter("invert", Invert.class).orElse(Invert.AUTO),
        request.enumParameter("fit", Fit.class).orElse(Fit.AUTO),
        request.rowOptions(),
        request.booleanParameter("remarks"),
        request.booleanParameter("probabilities"),
        request.booleanParameter("totals"),
        csv,
        request.booleanParameter("coco"),
        request.query().containsKey(QueryParameterCheck.PRETTY));
  }
}
