import EngineAPI
import UnicodeText

/// How texts are compared where somebody asked for a language's order: `{locale: "en",
/// strength: 2}`.
///
/// Each text has a key, and the keys are compared by their bytes. It is made of what a letter is
/// without its marks, then, by strength, of the marks and of the case:
///
///     "Café" ─► cafe │ 01 … acute on the 4th │ 01 … upper case on the 1st
///
/// **Source:** Unicode Technical Standard 10, section 7 (multi-level keys). **Differs:** letters
/// are ordered by their code points once marks and case are taken off; there are no tables of
/// single languages.
struct Collation: Sendable, Equatable {
  /// As it was given, with all defaults filled in.
  var document: BSONDocument
  /// 1: letters alone; 2: marks too; 3: case too.
  var strength: Int
  var hasCaseLevel: Bool
  var isUpperFirst: Bool
  /// Stretches of digits are compared as numbers.
  var isNumeric: Bool
  /// Blanks and punctuation are passed over.
  var isShifted: Bool

  /// The key of a text, given as UTF-8.
  func key(of text: UnsafeRawBufferPointer) -> [UInt8] {
    var letters: [UInt8] = []
    var marks: [UInt8] = []
    var cases: [UInt8] = []
    let scalars = Array(String(decoding: text, as: UTF8.self).unicodeScalars)
    var index = 0
    while index < scalars.count {
      let scalar = scalars[index]
      index += 1
      if isNumeric, Self.isDigit(scalar) {
        var digits: [UInt8] = [UInt8(truncatingIfNeeded: scalar.value)]
        while index < scalars.count, Self.isDigit(scalars[index]) {
          digits.append(UInt8(truncatingIfNeeded: scalars[index].value))
          index += 1
        }
        let significant = digits.drop { $0 == 0x30 }
        letters.append(0x30)
        letters.append(bigEndian: UInt16(clamping: significant.count))
        letters.append(contentsOf: significant)
        continue
      }
      append(scalar, &letters, &marks, &cases)
    }
    letters.append(1)
    if strength >= 2 { letters += marks + [1] }
    if strength >= 3 || hasCaseLevel { letters += cases }
    return letters
  }

  private static func isDigit(_ scalar: Unicode.Scalar) -> Bool {
    scalar.isASCII && ASCII.isDigit(UInt8(truncatingIfNeeded: scalar.value))
  }

  private func append(
    _ scalar: Unicode.Scalar, _ letters: inout [UInt8], _ marks: inout [UInt8],
    _ cases: inout [UInt8]
  ) {
    let (base, mark) = Self.parts(of: scalar)
    let lower = base.properties.lowercaseMapping.unicodeScalars.first ?? base
    if isShifted, !lower.properties.isAlphabetic, !Self.isDigit(lower) { return }
    // Signs come before digits, digits before letters.
    let isLetter = lower.properties.isAlphabetic
    letters.append(isLetter ? 0x40 : Self.isDigit(lower) ? 0x30 : 0x20)
    letters.append(contentsOf: UTF8.encode(lower) ?? .init())
    marks.append(contentsOf: mark.flatMap { UTF8.encode($0) }.map { Array($0) } ?? [2])
    let isUpper = lower != base
    cases.append(isUpper == isUpperFirst ? 2 : 3)
  }

  /// A letter without its mark, and the mark.
  static func parts(of scalar: Unicode.Scalar) -> (Unicode.Scalar, Unicode.Scalar?) {
    // Index keys depend on this range: Latin-1, Latin Extended-A, and N with grave.
    guard 0xC0...0x17F ~= scalar.value || 0x1F8...0x1F9 ~= scalar.value else {
      return (scalar, nil)
    }
    let parts = Array(NormalizationForm.nfd.normalize(String(scalar)).unicodeScalars)
    return (parts.first ?? scalar, parts.count > 1 ? parts[1] : nil)
  }
}
