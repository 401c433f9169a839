package io.trainyard.data.charset;

import java.lang.Character.UnicodeScript;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The letters beyond ASCII that a language uses, the most frequent first, and the code pages in
 * which programs save it instead of UTF-8. The first languages and code pages are the likeliest.
 */
@SuppressWarnings("ImmutableEnumChecker") // Nothing changes the collections.
enum Alphabet {
  GERMAN("äüöß", Alphabet.WESTERN),
  FRENCH("éèàêçôùîûâëïœ", Alphabet.WESTERN),
  SPANISH("óíáéñúü", Alphabet.WESTERN),
  PORTUGUESE("ãçéáêóõíúâàô", Alphabet.WESTERN),
  ITALIAN("àèìòùé", Alphabet.WESTERN),
  NORDIC("äåöøæé", Alphabet.WESTERN),
  CHINESE(Alphabet.CHINESE_CHARACTERS, "GB18030", "GB2312", 12.5),
  JAPANESE(
      "のいしんたにるとはかなてをがでっすらこりもれあうきくよさえけだじそおせまちどわみつやろめひばふほげべごぶびずへむゆねぐざぼぎゃゅょぱぴぷぺぽぞぢづぬァアィイゥウ"
          + "ェエォオカガキギクグケゲコゴサザシジスズセゼソゾタダチッツテデトドナニネノハバパヒビピフブプヘベペホボポマミムメモャヤュユョヨラリルレロワンヴー"
          + Alphabet.CHINESE_CHARACTERS,
      "Windows-932",
      "Shift_JIS",
      12.5),
  RUSSIAN("оеаинтсрвлкмдпуяыьгзбчйхжшюцщэфъё", "Windows-1251"),
  KOREAN(Alphabet.KOREAN_SYLLABLES, "Windows-949", "EUC-KR", 14),
  POLISH("łąęóżśćńź", "Windows-1250"),
  TURKISH("ıüşğçöİ", "Windows-1254"),
  CZECH("íáéěřýžčšůúďťóň", "Windows-1250"),
  HUNGARIAN("éáőíóüúöű", "Windows-1250"),
  TRADITIONAL_CHINESE(Alphabet.CHINESE_CHARACTERS, "Windows-950", "Big5", 12.5),
  UKRAINIAN("оанивтерсіклудмпзьбгйячхшжїцюєфщґ", "Windows-1251"),
  GREEK("αοιετσνηυρπκμλςάίγόδέωχθφήύβξώζψ", "Windows-1253"),
  ARABIC("الينمرتوبعدسفهكةقحجأىشصطخضغذثزءئإؤظآ", "Windows-1256"),
  THAI(
      "านรอกเงมยลวดทสตะปบคหแจพชขใไโผศซธณษภถฐฉญฝฟฆฎฌฏฑฒฬฮ\u0E31\u0E34\u0E35\u0E36\u0E37"
          + "\u0E38\u0E39\u0E47\u0E48\u0E49\u0E4A\u0E4B\u0E4C\u0E33",
      "Windows-874"),
  HEBREW("יוהלאמרתבשנכםחקעדפטגצסןזץךף", "Windows-1255"),
  SLOVAK("áíéýčšžúľťôňďóäŕĺ", "Windows-1250"),
  CROATIAN("šžčćđ", "Windows-1250"),
  LITHUANIAN("ėšąųžįūęč", "Windows-1257"),
  LATVIAN("āīēšūļņžčģķ", "Windows-1257"),
  ICELANDIC("ðáíéúöóþæý", "Windows-1252");

  private static final String WESTERN = "Windows-1252 MacRoman IBM850";

  /** Common characters of Chinese and Japanese, and those of usual column names. */
  private static final String CHINESE_CHARACTERS =
      "的一是不了在人有我他这个们中来上大为和国地到以说时要就出会可也你对生能而子那得于着下自之年过发后作里用道行所然家种事成方多经么去法学如都同现当没动面起看"
          + "定天分还进好小部其些主样理心她本前开但因只从想实日军者意无力它与长把机十民第公此已工使情明性知全三又关点正业外将两高间由问很最重并物手应战向头文体政美相"
          + "见被利什二等产或新己制身果加西斯月话合回特代内信表化老给世位次度门任常先海通教儿原东声提立及比员解水名真论处走义各入几口认条平系气题活尔更别打女变四神总"
          + "何电数安少报才结反受目太量再感建务做接必场件计管期市直德资命山金指克许统区保至队形社便空决治展马科司五基眼书非则听白却界达光放强即像难且权思王象完设式色"
          + "路记南品住告类求据程北边死张该交规万取拉格望觉术领共确传师观清今院让识候带导争运价男龄岁否低红绿蓝黄黑猫狗花草苹型级班组号编码温湿款单批國來個們時會學發"
          + "後過當對說經動現開還進這裡樣種從實軍無與長機關點業將兩間問應戰頭體見產話給門東聲員論處義條氣題爾變總電數報結務場計資許統區隊決馬書則聽達強難權設記類據邊"
          + "張該規萬覺術領確傳師觀讓識帶導爭運價齡歲紅綠藍黃貓級組號編碼溫濕單気県円駅売読図広対戦楽薬歳検査値別島翼";

  private static final String KOREAN_SYLLABLES =
      "이다는을의에가하고지한사도로기서은인일대어리자정수부시그나년원장전스라만제상보아해주성구소여과들게경동공선있등신관중남비유적와것조국세화면오안연위방산월"
          + "명생학무개용식금토재통실트르드미물치모내단저입분체행역계마회차양형력요거율번호별름류종녀없음높낮함좋쁨네니암컷군업당진발변질강증현결점간목품감객건걸검겨"
          + "격견곡골광교궁권귀규균극근글급긴길김까꽃끝날납노농눈느능늘늦달담답덕데돈돌됨두둘든따딸땅때떤또뚜락란람량러런레련렬령례록론료루륙률른릴림립링막많말망매맥"
          + "맨먹먼멀메몸문묻민밀박반밝밤배백버범법벽병복본볼봄봉북불브빛빨살삼새색샘석섬섭센셔셨속손송쇼숙순술숨쉬슬습승심십싱쌍써쓰씨악알압앙앞애액야약얼엄엇었엔열"
          + "염영예옥온올옷완왕외왼욕우욱운울움웃윤융읍응익임잎작잔잘잠쟁절접족존졸좌죄준줄즉직집짓짜쪽착찬참창채책처천철첫청초촌총최추축춘출충취층친칠침카칸코콜쿠크"
          + "큰클키킬타탁탄탈탑태택터테텔톤퇴투특파판팔패퍼페편평폐포폭표푸풍프플피필할합항핵향허헌험헤혁혈협혜혹혼홀홍확환활황획횡효후훈휴흐흑흡흥희흰히힘";

  /** Symbols that texts in all languages have. */
  private static final String SYMBOLS = "\u00A0°²³µ±€£§–—‘’“”„…·×½¼¾ªº®™«»¿¡№";

  private static final double SYMBOL_BITS = 9;
  private static final double STRANGE_BITS = 16;
  private static final double DAMAGED_BITS = 30;

  private final List<String> codePages;
  private final Map<Character, Double> bits = new HashMap<>();
  private final BitSet rare;
  private final double rareBits;
  private final boolean latin;

  Alphabet(String letters, String codePages) {
    this(letters, codePages, new BitSet(), STRANGE_BITS);
  }

  /**
   * @param standard a charset that has the rare characters, too
   * @param rareBits the information of a rare character, which depends on how many others are known
   */
  Alphabet(String letters, String codePages, String standard, double rareBits) {
    this(letters, codePages, characters(standard), rareBits);
  }

  Alphabet(String letters, String codePages, BitSet rare, double rareBits) {
    this.codePages = List.of(codePages.split(" ", -1));
    this.rare = rare;
    this.rareBits = rareBits;
    this.latin = UnicodeScript.of(letters.charAt(0)) == UnicodeScript.LATIN;
    double sum = 0;
    for (int rank = 2; rank < letters.length() + 2; rank++) {
      sum += 1.0 / rank;
    }
    // By Zipf's law, the frequency falls with the rank.
    for (int i = 0; i < letters.length(); i++) {
      double information = Math.log(sum * (i + 2)) / Math.log(2);
      bits.putIfAbsent(letters.charAt(i), information);
      bits.putIfAbsent(Character.toUpperCase(letters.charAt(i)), information);
    }
  }

  private static BitSet characters(String charset) {
    CharsetEncoder encoder = Charset.forName(charset).newEncoder();
    BitSet characters = new BitSet();
    for (char c = 0x80; c < Character.MIN_SURROGATE; c++) {
      characters.set(c, encoder.canEncode(c));
    }
    return characters;
  }

  List<String> codePages() {
    return codePages;
  }

  /** How much information a character beyond ASCII has in this language. */
  double bits(char c) {
    Double known = bits.get(c);
    if (known != null) {
      return known;
    }
    boolean wide = (c >= '\u3000' && c <= '\u3011') || (c >= '\uFF01' && c <= '\uFF5E');
    if (wide || SYMBOLS.indexOf(c) >= 0) {
      return SYMBOL_BITS;
    }
    return c == '\uFFFD' ? DAMAGED_BITS : rare.get(c) ? rareBits : STRANGE_BITS;
  }

  /** Returns whether a letter beyond ASCII usually stands beside one of ASCII, or never does. */
  boolean isUsual(boolean besideAscii) {
    return latin == besideAscii || !rare.isEmpty();
  }
}
