package io.trainyard.data.table.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("NullAway.Init")
class TextEncodingTest {
  @TempDir Path folder;

  private String read(byte[] bytes) throws IOException {
    Path file = Files.write(folder.resolve("table.csv"), bytes);
    return new String(bytes, TextEncoding.detect("table.csv", file).charset());
  }

  /** Each text alone is enough to find the code page, or one that has the same letters. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Windows-1252 | Bär;Bör / männlich;weiblich / Größe (m²);Fläche / ÄRGER;ÜBUNG;GRÖSSE / Weiß",
        "Windows-1252 | État;Âge / Prénom;Age / Québec / résumé / Crème brûlée / Élevé;Moyen;Faible",
        "Windows-1252 | año;niño / São Paulo;não;sim / Opções / città;più / Køn;Mænd / Ålder;Kön / é",
        "Windows-1252 | Temp (°C) / cm³ / m³;µm;25 °C / 5 €;12 € / 1~234;5~678 / 25±3 / don’t – “quoted”",
        "MacRoman | Größe;Fläche;männlich / prénom;âge;marié",
        "IBM850 | Größe;Fläche;männlich / prénom;âge;marié",
        "Windows-1250 | Płeć;mężczyzna;kobieta / białooki / Kraków;Gdańsk;Wrocław / tak;nie;żółty",
        "Windows-1250 | Pohlaví;muž;žena / Výška;Šířka / Nő;férfi;nő / Čačak;Šibenik;Đakovo",
        "Windows-1254 | Kadın;Erkek / Yaş;Şehir;İstanbul / Doğru;Yanlış",
        "Windows-1257 | Amžius;Lytis;Vyras;Šiauliai;Klaipėda",
        "Windows-1251 | муж;жен / М;Ж / ДА;НЕТ / Пол;Возраст;Масса (кг) / УРОВЕНЬ;КЛАСС / Київ;Львів;чоловік;жінка",
        "Windows-1253 | Φύλο;Άνδρας;Γυναίκα / ναι;όχι / ΝΑΙ;ΟΧΙ",
        "Windows-1255 | גבר;אישה / גיל;מין;שם",
        "Windows-1256 | ذكر;أنثى / نعم;لا",
        "Windows-874 | ชาย;หญิง / ใช่;ไม่ใช่",
        "Windows-932 | 男;女 / 性別;年齢 / はい;いいえ / アデリーペンギン / 合格;不合格 / 身長(cm);体重(kg) / 花びらの長さ",
        "GB18030 | 男;女 / 是;否 / 性别;年龄 / 猫;狗 / 高;中;低 / 合格;不合格 / 身高（cm） / 阿德利企鹅 / 山鸢尾 / 辐射;聊天 / 咖啡;茶 / 肺炎;感冒",
        "Windows-950 | 男;女 / 是;否 / 性別;年齡 / 貓;狗 / 合格;不合格 / 種類;花瓣長度",
        "Windows-949 | 남;여 / 성별;나이 / 예;아니오 / 서울;부산 / 아델리펭귄 / 합격;불합격 / 키;몸무게 / 정상;이상",
      })
  void readsTheLettersOfCodePages(String codePage, String texts) throws IOException {
    for (String text : texts.split(" / ", -1)) {
      String table = "size," + text.replace('~', '\u00A0') + "\r\n1.5,2\r\n";

      assertThat(read(table.getBytes(Charset.forName(codePage)))).isEqualTo(table);
    }
  }

  @Test
  void namesTheCodePage() throws IOException {
    Path file = Files.write(folder.resolve("t.csv"), "性别,年龄\n".getBytes(Charset.forName("GBK")));

    assertThat(TextEncoding.detect("t.csv", file).doubt())
        .isEqualTo(
            "t.csv is not in UTF-8 and was read as GB18030. If letters are wrong, save it in UTF-8.");
  }

  @Test
  void keepsUtf8WithADamagedLetter() throws IOException {
    byte[] table = "Größe,Fläche,Länge\n".getBytes(StandardCharsets.UTF_8);
    table[2] = 'x';

    assertThat(read(table)).contains("\uFFFD", "Fläche,Länge");
  }
}
