package io.trainyard.data.table.cell;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The names of the months in the languages of western Europe. */
public final class MonthNames {
  static final List<String> NAMES =
      List.of(
          "jan january januar jänner janvier janv ene enero gen gennaio janeiro januari",
          "feb february februar février févr fév febrero febbraio fev fevereiro februari",
          "mar march mär märz mrz mars marzo março maart mrt",
          "apr april avr avril abr abril aprile",
          "may mai mayo mag maggio maio mei",
          "jun june juni juin junio giu giugno junho",
          "jul july juli juil juillet julio lug luglio julho",
          "aug august août aoû ago agosto augustus",
          "sep sept september septembre septiembre set settembre setembro",
          "oct october okt oktober octobre octubre ott ottobre out outubro",
          "nov november novembre noviembre novembro",
          "dec december dez dezember déc décembre dic diciembre dicembre dezembro");

  private static final Map<String, Integer> MONTHS = new HashMap<>();

  static {
    for (int month = 1; month <= NAMES.size(); month++) {
      for (String name : NAMES.get(month - 1).split(" ", -1)) {
        MONTHS.put(name, month);
      }
    }
  }

  private MonthNames() {}

  /** Returns the month from 1, or 0 if the word is no name of a month. */
  public static int find(String word) {
    return MONTHS.getOrDefault(word.toLowerCase(Locale.ROOT), 0);
  }
}
