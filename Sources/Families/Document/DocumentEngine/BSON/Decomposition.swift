/// Letters with marks taken apart: `é` into `e` and its accent.
///
/// The standard library compares texts by their decomposed forms but does not hand them out. So the
/// Latin letters that collations and `$text` need are listed: each line is a mark, and letters with
/// and without it in turn.
///
/// **Source:** Unicode 15, UnicodeData.txt, canonical decompositions of the blocks Latin-1
/// Supplement and Latin Extended-A.
enum Decomposition {
  private static let rows: [(mark: Unicode.Scalar, pairs: String)] = [
    ("\u{300}", "ÀAÈEÌIÒOÙUàaèeìiòoùuǸNǹn"),
    ("\u{301}", "ÁAÉEÍIÓOÚUÝYáaéeíióoúuýyĆCćcĹLĺlŃNńnŔRŕrŚSśsŹZźz"),
    ("\u{302}", "ÂAÊEÎIÔOÛUâaêeîiôoûuĈCĉcĜGĝgĤHĥhĴJĵjŜSŝsŴWŵwŶYŷy"),
    ("\u{303}", "ÃAÑNÕOãañnõoĨIĩiŨUũu"),
    ("\u{304}", "ĀAāaĒEēeĪIīiŌOōoŪUūu"),
    ("\u{306}", "ĂAăaĔEĕeĞGğgĬIĭiŎOŏoŬUŭu"),
    ("\u{307}", "ĊCċcĖEėeĠGġgİIŻZżz"),
    ("\u{308}", "ÄAËEÏIÖOÜUäaëeïiöoüuÿyŸY"),
    ("\u{30A}", "ÅAåaŮUůu"),
    ("\u{30B}", "ŐOőoŰUűu"),
    ("\u{30C}", "ČCčcĎDďdĚEěeĽLľlŇNňnŘRřrŠSšsŤTťtŽZžz"),
    ("\u{327}", "ÇCçcĢGģgĶKķkĻLļlŅNņnŖRŗrŞSşsŢTţt"),
    ("\u{328}", "ĄAąaĘEęeĮIįiŲUųu"),
  ]

  private static let table: [Unicode.Scalar: [Unicode.Scalar]] = {
    var table: [Unicode.Scalar: [Unicode.Scalar]] = [:]
    for row in rows {
      let scalars = Array(row.pairs.unicodeScalars)
      for index in stride(from: 0, to: scalars.count - 1, by: 2) {
        table[scalars[index]] = [scalars[index + 1], row.mark]
      }
    }
    return table
  }()

  /// The letter and its marks; the letter alone if it has none.
  static func parts(of scalar: Unicode.Scalar) -> [Unicode.Scalar] { table[scalar] ?? [scalar] }
}
