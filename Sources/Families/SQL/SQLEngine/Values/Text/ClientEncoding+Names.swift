/// The names of PostgreSQL's encodings.
///
/// **Source:** PostgreSQL 15, manual, "Character Set Support".
extension ClientEncoding {
  /// All PostgreSQL encodings, indexed by their encoding ID.
  static let names = """
    SQL_ASCII EUC_JP EUC_CN EUC_KR EUC_TW EUC_JIS_2004 UTF8 MULE_INTERNAL LATIN1 LATIN2 LATIN3
    LATIN4 LATIN5 LATIN6 LATIN7 LATIN8 LATIN9 LATIN10 WIN1256 WIN1258 WIN866 WIN874 KOI8R WIN1251
    WIN1252 ISO_8859_5 ISO_8859_6 ISO_8859_7 ISO_8859_8 WIN1250 WIN1253 WIN1254 WIN1255 WIN1257
    KOI8U SJIS BIG5 GBK UHC GB18030 JOHAB SHIFT_JIS_2004
    """.split(whereSeparator: \.isWhitespace).map(String.init)

  /// The maximum character length of each multibyte encoding, in bytes.
  static let multibyteLengthMax = [
    "EUC_JP": 3, "EUC_CN": 3, "EUC_KR": 3, "EUC_TW": 4, "EUC_JIS_2004": 3, "UTF8": 4,
    "MULE_INTERNAL": 4, "SJIS": 2, "BIG5": 2, "GBK": 2, "UHC": 2, "GB18030": 4, "JOHAB": 3,
    "SHIFT_JIS_2004": 2,
  ]

  /// Other spellings, in lowercase and without punctuation.
  static let aliases = [
    "unicode": "UTF8", "iso88591": "LATIN1", "iso88592": "LATIN2", "iso88593": "LATIN3",
    "iso88594": "LATIN4", "iso88599": "LATIN5", "iso885910": "LATIN6", "iso885913": "LATIN7",
    "iso885914": "LATIN8", "iso885915": "LATIN9", "iso885916": "LATIN10", "koi8": "KOI8R",
    "alt": "WIN866", "win": "WIN1251", "abc": "WIN1258", "tcvn": "WIN1258", "tcvn5712": "WIN1258",
    "vscii": "WIN1258", "shiftjis": "SJIS", "mskanji": "SJIS", "win932": "SJIS", "win936": "GBK",
    "win949": "UHC", "win950": "BIG5",
  ]

  /// The encodings that an error suggests.
  static let commonNames =
    "Common ones are WIN1252, LATIN1, WIN1250, WIN1251, SJIS, GBK, BIG5 and UHC."

  /// ICU's names, where it does not know PostgreSQL's or means a variant by it.
  static let converterNames = [
    "LATIN6": "iso-8859-10", "LATIN7": "iso-8859-13", "LATIN8": "iso-8859-14",
    "LATIN9": "iso-8859-15", "WIN866": "cp866", "UHC": "windows-949", "EUC_CN": "gb2312",
  ]
}
