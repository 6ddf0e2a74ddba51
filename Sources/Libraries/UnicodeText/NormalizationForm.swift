import CUTF8Proc

/// One of Unicode's four normalization forms. The raw value is its name, such as `NFKC`.
///
/// **Source:** Unicode Standard Annex 15; the utf8proc library.
public enum NormalizationForm: String, Sendable {
  case nfc = "NFC"
  case nfd = "NFD"
  case nfkc = "NFKC"
  case nfkd = "NFKD"

  /// A bound on the memory that normalizing a text takes, for a statement's budget.
  public func workSizeBytes(for sizeBytes: Int) -> Int {
    sizeBytes * (self == .nfc || self == .nfd ? 16 : 64)
  }

  /// - Parameter text: UTF-8. Invalid bytes become U+FFFD.
  public func normalize(_ text: [UInt8]) -> [UInt8] {
    Array(normalize(String(decoding: text, as: UTF8.self)).utf8)
  }

  /// Swift's `==` treats canonically equivalent strings as equal, so compare results by `utf8`.
  public func normalize(_ text: String) -> String {
    if text.utf8.allSatisfy({ $0 < 0x80 }) { return text }
    var points = decomposed(text)
    if self == .nfc || self == .nfkc {
      let options = utf8proc_option_t(UTF8PROC_STABLE.rawValue | UTF8PROC_COMPOSE.rawValue)
      // utf8proc 2.8 drops the vowel U+11A7 after a Hangul syllable, so substitute a surrogate.
      points = points.map { $0 == 0x11A7 ? 0xD800 : $0 }
      let count = utf8proc_normalize_utf32(&points, points.count, options)
      points = points.prefix(max(0, count)).map { $0 == 0xD800 ? 0x11A7 : $0 }
    }
    return String(String.UnicodeScalarView(points.lazy.compactMap { Unicode.Scalar(UInt32($0)) }))
  }

  private func decomposed(_ text: String) -> [Int32] {
    let compatibility = self == .nfkc || self == .nfkd ? UTF8PROC_COMPAT.rawValue : 0
    let options = utf8proc_option_t(UTF8PROC_DECOMPOSE.rawValue | compatibility)
    var points: [Int32] = []
    // The longest decomposition has 18 code points.
    var buffer = [Int32](repeating: 0, count: 32)
    for scalar in text.unicodeScalars {
      let count = utf8proc_decompose_char(Int32(scalar.value), &buffer, 32, options, nil)
      points += buffer.prefix(max(0, count))
    }
    // The library's own canonical ordering takes quadratic time on a long run of marks.
    func rank(_ point: Int32) -> Int16 { utf8proc_get_property(point).pointee.combining_class }
    var start = 0
    while start < points.count {
      let end = points[start...].firstIndex { rank($0) == 0 } ?? points.count
      if end - start > 1 { points[start..<end].sort { rank($0) < rank($1) } }
      start = end + 1
    }
    return points
  }
}
