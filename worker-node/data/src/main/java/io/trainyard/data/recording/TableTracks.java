package io.trainyard.data.recording;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.DataKinds;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import java.io.IOException;

/** The recordings of a table, which has a row for each recording or for each step. */
final class TableTracks implements TrackFile {
  private final ProfiledTable table;
  private final RecordingContext context;
  private final ColumnRoles roles;

  TableTracks(ProfiledTable table, RecordingContext context) throws IOException {
    TableHead head = TableHead.of(table, context.options());
    if (context.needsLabels() && !context.oneOfMany()) {
      DataKinds.FORECASTS.refuseAsRecordings(head);
    }
    this.table = table;
    this.context = context;
    this.roles = RoleDetection.of(head, context);
  }

  @Override
  public void read(TrackSink sink) throws IOException {
    table.text().warnings().forEach(sink::note);
    NamingNotes.of(ImportNote.COLUMNS_NO_CHANNELS, roles.words(), 10).ifPresent(sink::note);
    if (roles.wide()) {
      new WideRows(table, roles, context).read(sink);
    } else {
      StepRows.load(table, roles, context, sink).read(sink);
    }
  }

  @Override
  public void close() throws IOException {
    table.close();
  }
}
