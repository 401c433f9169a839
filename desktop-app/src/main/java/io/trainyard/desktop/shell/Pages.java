package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.page.compare.ComparePage;
import io.trainyard.desktop.page.datasets.DatasetsPage;
import io.trainyard.desktop.page.home.HomePage;
import io.trainyard.desktop.page.run.RunPage;
import io.trainyard.desktop.page.runs.RunsPage;
import io.trainyard.desktop.page.search.SearchPage;
import io.trainyard.desktop.page.services.ServicesPage;
import io.trainyard.desktop.page.settings.SettingsPage;
import io.trainyard.desktop.page.training.NewTrainingPage;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/** All pages, each created when first opened. */
final class Pages implements AutoCloseable {
  private final Map<PageName, Page> created = new EnumMap<>(PageName.class);
  private final PageContext context;
  private final ApplicationSession session;
  private final Supplier<Node> otherClusters;
  private @Nullable RunPage run;

  Pages(PageContext context, ApplicationSession session, Supplier<Node> otherClusters) {
    this.otherClusters = otherClusters;
    this.context = context;
    this.session = session;
  }

  Page get(PageName name) {
    return created.computeIfAbsent(name, this::create);
  }

  private Page create(PageName name) {
    return switch (name) {
      case HOME -> new HomePage(context);
      case TRAINING -> new NewTrainingPage(context);
      case MODELS -> new RunsPage(context);
      case COMPARE -> new ComparePage(context);
      case DATA -> new DatasetsPage(context);
      case SERVICES ->
          new ServicesPage(context, session.localCluster(), session.browser(), otherClusters.get());
      case SEARCH -> new SearchPage(context);
      case SETTINGS -> new SettingsPage(context, session.home());
    };
  }

  /** Returns the page of all runs, which now shows this one. */
  Page run(String runId) {
    if (run == null) {
      run = new RunPage(context, session.browser());
    }
    run.showRun(runId);
    return run;
  }

  ComparePage compare() {
    return (ComparePage) get(PageName.COMPARE);
  }

  SearchPage searches() {
    return (SearchPage) get(PageName.SEARCH);
  }

  DatasetsPage datasets() {
    return (DatasetsPage) get(PageName.DATA);
  }

  NewTrainingPage training() {
    return (NewTrainingPage) get(PageName.TRAINING);
  }

  @Override
  public void close() {
    created.values().forEach(Page::close);
    if (run != null) {
      run.close();
    }
  }
}
