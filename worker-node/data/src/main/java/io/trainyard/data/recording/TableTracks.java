package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.forecast.ForecastDetection;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import java.io.IOException;

/** The recordings of a table, which has a row for each recording or for each step. */
final class TableTracks implements TrackFile {
  private final ProfiledTable table;
  private final Reading reading;
  private final ColumnRoles roles;

  TableTracks(ProfiledTable table, Reading reading) throws IOException {
    TableHead head = TableHead.of(table, reading.options());
    if (reading.needsLabels() && !reading.oneOfMany()) {
      ForecastDetection.refuseAsRecordings(head);
    }
    this.table = table;
    this.reading = reading;
    this.roles = RoleDetection.of(head, reading);
  }

  @Override
  public void read(TrackSink sink) throws IOException {
    table.text().warnings().forEach(sink::note);
    if (!roles.words().isEmpty()) {
      sink.note(ImportNote.COLUMNS_NO_CHANNELS.sentence(Words.some(roles.words(), 10)));
    }
    if (roles.wide()) {
      new WideRows(table, roles, reading).read(sink);
    } else {
      StepRows.load(table, roles, reading, sink).read(sink);
    }
  }

  @Override
  public void close() throws IOException {
    table.close();
  }
}
