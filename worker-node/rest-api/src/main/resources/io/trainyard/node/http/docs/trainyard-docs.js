window.addEventListener("load", () => {
  SwaggerUIBundle({
    url: new URL("openapi.yaml", location.href).href,
    dom_id: "#docs",
    deepLinking: true,
    validatorUrl: null,
    tryItOutEnabled: true,
    persistAuthorization: false,
    displayRequestDuration: true,
    defaultModelsExpandDepth: 0,
  });
});
