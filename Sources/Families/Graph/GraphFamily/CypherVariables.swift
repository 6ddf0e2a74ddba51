import EngineAPI
import GraphEngine
import Workbench

/// Finds script variables in Cypher, where a colon also introduces a label or relationship type.
enum CypherVariables {
  private static let quoting = VariableSite.Quoting(
    literal: VariableSite.Quoting.escaped.literal,
    identifier: { QuotedText.quoted($0, with: UInt8(ascii: "`")) })
  private static let wordsBeforePattern = [
    "match", "merge", "create", "where", "not", "and", "or", ",", "=", "-", ">", "->", "--", "(",
    "[", "{",
  ]

  static func sites(in text: [UInt8]) -> [VariableSite] {
    let tokens = cypherTokenRanges(in: text)
    func word(_ index: Int) -> String {
      guard tokens.indices.contains(index) else { return "" }
      return String(decoding: text[tokens[index]], as: UTF8.self).lowercased()
    }
    func isName(_ index: Int) -> Bool {
      word(index).utf8.first.map { ASCII.isWord($0) || $0 == UInt8(ascii: "`") || $0 >= 0x80 }
        ?? false
    }
    func isLabel(_ colon: Int) -> Bool {
      guard colon > 0, isName(colon + 1) else { return false }
      let followsName = isName(colon - 1)
      if followsName || word(colon - 1) == "|",
        tokens[colon - 1].upperBound == tokens[colon].lowerBound
      {
        return true
      }
      let bracket = colon - (followsName ? 2 : 1)
      if word(bracket) == "[" { return word(bracket - 1).hasSuffix("-") }
      return word(bracket) == "(" && wordsBeforePattern.contains(word(bracket - 1))
        && [")", "{", ":", "|", "&"].contains(word(colon + 2))
    }
    return VariableSite.colons(among: tokens, in: text).filter { !isLabel($0) }
      .map { VariableSite(tokens[$0].lowerBound, quoting) }
  }
}
