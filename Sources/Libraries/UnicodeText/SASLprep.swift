import CUTF8Proc

/// Normalizes a password before SCRAM hashes it, so that equivalent spellings match.
///
/// **Source:** RFC 4013 and the tables of RFC 3454. **Differs:** as in PostgreSQL, a password with
/// a prohibited character is used unchanged instead of being rejected.
public enum SASLprep {
  /// RFC 3454, table C.1.2: non-ASCII spaces.
  private static let spaces: [ClosedRange<UInt32>] = [
    0xA0...0xA0, 0x1680...0x1680, 0x2000...0x200B, 0x202F...0x202F, 0x205F...0x205F,
    0x3000...0x3000,
  ]
  /// RFC 3454, table B.1: characters mapped to nothing.
  private static let removed: [ClosedRange<UInt32>] = [
    0xAD...0xAD, 0x34F...0x34F, 0x1806...0x1806, 0x180B...0x180D, 0x200C...0x200D, 0x2060...0x2060,
    0xFE00...0xFE0F, 0xFEFF...0xFEFF,
  ]
  /// Tables C.2 to C.9, without the noncharacters at the end of each plane.
  private static let prohibited: [ClosedRange<UInt32>] = [
    0...0x1F, 0x7F...0x9F, 0x340...0x341, 0x6DD...0x6DD, 0x70F...0x70F, 0x180E...0x180E,
    0x200E...0x200F, 0x2028...0x202E, 0x2061...0x2063, 0x206A...0x206F, 0x2FF0...0x2FFB,
    0xE000...0xF8FF, 0xFDD0...0xFDEF, 0xFFF9...0xFFFF, 0x1D173...0x1D17A, 0xE0000...0x10FFFF,
  ]

  public static func prepare(_ password: String) -> String {
    if password.utf8.allSatisfy({ $0 < 0x80 }) { return password }
    let mapped = password.unicodeScalars.compactMap { scalar -> Unicode.Scalar? in
      contains(spaces, scalar) ? " " : contains(removed, scalar) ? nil : scalar
    }
    guard !mapped.isEmpty, mapped.allSatisfy(isAllowed), hasValidDirection(mapped) else {
      return password
    }
    return NormalizationForm.nfkc.normalize(String(String.UnicodeScalarView(mapped)))
  }

  /// Whether the password has a character that RFC 4013 forbids.
  public static func hasProhibitedCharacter(_ password: String) -> Bool {
    password.unicodeScalars.contains { contains(prohibited, $0) }
  }

  private static func contains(_ table: [ClosedRange<UInt32>], _ scalar: Unicode.Scalar) -> Bool {
    table.contains { $0.contains(scalar.value) }
  }

  /// Characters that Unicode 3.2 had not assigned are prohibited, too.
  private static func isAllowed(_ scalar: Unicode.Scalar) -> Bool {
    guard let age = scalar.properties.age, (age.major, age.minor) <= (3, 2) else { return false }
    return !scalar.properties.isNoncharacterCodePoint && !contains(prohibited, scalar)
  }

  /// Right-to-left text begins and ends with such a character, and has no left-to-right one.
  private static func hasValidDirection(_ scalars: [Unicode.Scalar]) -> Bool {
    let classes = scalars.map { UInt32(utf8proc_get_property(Int32($0.value)).pointee.bidi_class) }
    let isRightToLeft = classes.map {
      $0 == UTF8PROC_BIDI_CLASS_R.rawValue || $0 == UTF8PROC_BIDI_CLASS_AL.rawValue
    }
    guard isRightToLeft.contains(true) else { return true }
    return isRightToLeft.first == true && isRightToLeft.last == true
      && !classes.contains(UTF8PROC_BIDI_CLASS_L.rawValue)
  }
}
