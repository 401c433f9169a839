package io.trainyard.desktop.preferences;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of desktop.json. Immutable.
 *
 * @param format version of the file; a file with a newer one is ignored and not overwritten
 * @param window last position of the window; null before the first start
 * @param theme null is the default, dark
 * @param language null follows the system
 * @param clusters the saved clusters; the local cluster is always available as well
 * @param cluster name of the selected cluster; null is the local cluster
 * @param chartsPerSecond how often charts redraw while points arrive
 * @param views what each page remembers, by name
 */
public record DesktopSettings(
    Integer format,
    @Nullable WindowBounds window,
    @Nullable Theme theme,
    @Nullable Language language,
    List<SavedCluster> clusters,
    @Nullable String cluster,
    Integer chartsPerSecond,
    Map<String, JsonNode> views) {
  public static final int FORMAT = 1;
  public static final int DEFAULT_CHARTS_PER_SECOND = 10;
  public static final DesktopSettings DEFAULTS =
      new DesktopSettings(
          FORMAT, null, null, null, List.of(), null, DEFAULT_CHARTS_PER_SECOND, Map.of());

  /** A field that is missing in the file is null here and gets its default. */
  public DesktopSettings {
    format = format == null ? FORMAT : format;
    clusters = clusters == null ? List.of() : List.copyOf(clusters);
    views = views == null ? Map.of() : Map.copyOf(views);
    chartsPerSecond =
        chartsPerSecond == null || chartsPerSecond < 1 || chartsPerSecond > 20
            ? DEFAULT_CHARTS_PER_SECOND
            : chartsPerSecond;
  }

  public DesktopSettings withWindow(WindowBounds other) {
    return new DesktopSettings(
        format, other, theme, language, clusters, cluster, chartsPerSecond, views);
  }

  public DesktopSettings withTheme(Theme other) {
    return new DesktopSettings(
        format, window, other, language, clusters, cluster, chartsPerSecond, views);
  }

  public DesktopSettings withLanguage(Language other) {
    return new DesktopSettings(
        format, window, theme, other, clusters, cluster, chartsPerSecond, views);
  }

  /** Sets the saved clusters and the name of the selected one; null is the local cluster. */
  public DesktopSettings withClusters(List<SavedCluster> others, @Nullable String inUse) {
    return new DesktopSettings(
        format, window, theme, language, others, inUse, chartsPerSecond, views);
  }

  /** Selects a saved cluster by its name; null is the local cluster. */
  public DesktopSettings withCluster(@Nullable String inUse) {
    return withClusters(clusters, inUse);
  }

  /** Saves and selects a cluster. It replaces one of the same name. */
  public DesktopSettings withClusterInUse(SavedCluster other) {
    List<SavedCluster> all = new ArrayList<>(clusters);
    all.removeIf(saved -> saved.name().equals(other.name()));
    all.add(other);
    return withClusters(all, other.name());
  }

  public DesktopSettings withChartsPerSecond(int other) {
    return new DesktopSettings(format, window, theme, language, clusters, cluster, other, views);
  }

  DesktopSettings withView(String name, @Nullable JsonNode view) {
    Map<String, JsonNode> more = new HashMap<>(views);
    more.compute(name, (same, old) -> view);
    return new DesktopSettings(
        format, window, theme, language, clusters, cluster, chartsPerSecond, more);
  }
}
