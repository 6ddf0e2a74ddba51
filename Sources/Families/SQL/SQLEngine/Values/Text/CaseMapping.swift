import Collations
import EngineAPI

/// `lower`, `upper` and `initcap` under a collation with Unicode case mapping.
///
/// ICU uses the full mappings (ß becomes SS), while libc maps one character to one character.
struct CaseMapping: Sendable {
  let rules: CollationRules

  func lower(_ text: [UInt8]) -> [UInt8] {
    let scalars = Array(String(decoding: text, as: UTF8.self).unicodeScalars)
    return Array(scalars.indices.map { lower(scalars, at: $0) }.joined().utf8)
  }

  func upper(_ text: [UInt8]) -> [UInt8] {
    Array(String(decoding: text, as: UTF8.self).unicodeScalars.map(upper).joined().utf8)
  }

  func capitalized(_ text: [UInt8]) -> [UInt8] {
    let scalars = Array(String(decoding: text, as: UTF8.self).unicodeScalars)
    var isInWord = false
    var result = ""
    for (index, scalar) in scalars.enumerated() {
      result += isInWord ? lower(scalars, at: index) : upper(scalar)
      // For ICU, an apostrophe or an underscore does not end a word.
      let joins = rules.isLinguistic && isInWord && "'’_.".unicodeScalars.contains(scalar)
      isInWord = joins || scalar.properties.isAlphabetic || scalar.properties.numericType != nil
    }
    return Array(result.utf8)
  }

  private func lower(_ text: [Unicode.Scalar], at index: Int) -> String {
    let scalar = text[index]
    guard rules.isLinguistic else { return String(scalar.lowercased) }
    if scalar == "I" || scalar == "İ", rules.tailoring.hasDotlessI {
      return scalar == "I" ? "ı" : "i"
    }
    if scalar == "Σ", index > 0, text[index - 1].properties.isCased,
      index + 1 == text.count || !text[index + 1].properties.isCased
    {
      return "ς"
    }
    return scalar.properties.lowercaseMapping
  }

  private func upper(_ scalar: Unicode.Scalar) -> String {
    if scalar == "i", rules.tailoring.hasDotlessI { return "İ" }
    let full = scalar.properties.uppercaseMapping
    return rules.isLinguistic || full.unicodeScalars.count == 1 ? full : String(scalar)
  }
}

extension CaseMapping {
  static func folded(_ text: [UInt8]) -> [UInt8] { text.map { ASCII.lowercased($0) } }
}
