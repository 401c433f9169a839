package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.node.http.HttpMetrics;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.system.file.Resources;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the documentation page, which is Swagger UI from its jar, and the OpenAPI document. The
 * page needs no other server. All files are in memory. Event loop only.
 */
public final class DocsRoutes {
  private static final String WEBJAR = "/META-INF/resources/webjars/swagger-ui/";
  private static final String WEBJAR_VERSION =
      "/META-INF/maven/org.webjars/swagger-ui/pom.properties";
  private static final String DOCS_FOLDER = "/io/trainyard/node/http/docs/";

  /** The page may load nothing from other sites, and other sites may not embed it. */
  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
          + " img-src 'self' data:; font-src 'self' data:; connect-src 'self';"
          + " frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

  private final Supplier<String> openApi;
  private @Nullable Future<Buffer> written;
  private final Asset page =
      new Asset("text/html; charset=utf-8", read(DOCS_FOLDER + "index.html"));
  private final Map<String, Asset> assets = new LinkedHashMap<>();

  private record Asset(String mediaType, Buffer bytes) {
    void send(RoutingContext routing) {
      HttpMetrics.setRoute(routing, Route.DOCS);
      routing
          .response()
          .putHeader("Content-Type", mediaType)
          .putHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY)
          .end(bytes);
    }
  }

  /** Writing the document takes half a second, so it waits for its first request. */
  public DocsRoutes(Supplier<String> openApi) {
    this.openApi = openApi;
    String swagger = WEBJAR + version() + "/";

    script("trainyard-docs.js", DOCS_FOLDER);
    script("swagger-ui-bundle.js", swagger);
    assets.put(
        "/docs/swagger-ui.css",
        new Asset("text/css; charset=utf-8", read(swagger + "swagger-ui.css")));
    assets.put(
        "/docs/favicon-32x32.png", new Asset("image/png", read(swagger + "favicon-32x32.png")));
  }

  public void addTo(RouteHandlers handlers, Router router) {
    handlers.onEventLoop(Route.DOCS, this::page).onEventLoop(Route.OPENAPI, this::openApi);
    router.get("/").method(HttpMethod.HEAD).handler(routing -> routing.redirect("docs"));
    assets.forEach((path, asset) -> router.get(path).method(HttpMethod.HEAD).handler(asset::send));
  }

  /** The page's links are relative, for proxies that add a path, so they break after a slash. */
  private void page(RoutingContext routing) {
    if (routing.normalizedPath().endsWith("/")) {
      routing.redirect("../docs");
    } else {
      page.send(routing);
    }
  }

  private void openApi(RoutingContext routing) {
    if (written == null) {
      written = routing.vertx().executeBlocking(() -> Buffer.buffer(openApi.get()), false);
    }
    written
        .onSuccess(
            yaml -> routing.response().putHeader("Content-Type", "application/yaml").end(yaml))
        .onFailure(routing::fail);
  }

  private void script(String name, String folder) {
    assets.put("/docs/" + name, new Asset("text/javascript; charset=utf-8", read(folder + name)));
  }

  private static String version() {
    return read(WEBJAR_VERSION)
        .toString()
        .lines()
        .filter(line -> line.startsWith("version="))
        .findFirst()
        .orElseThrow()
        .substring("version=".length());
  }

  private static Buffer read(String resource) {
    return Buffer.buffer(Resources.bytes(DocsRoutes.class, resource));
  }
}
