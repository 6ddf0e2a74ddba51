import EngineAPI
import EngineHost

/// A colon at which a script variable may begin: one outside strings, comments and inline data.
package struct VariableSite: Sendable {
  /// How the language writes `:'name'` and `:"name"` at a site.
  package struct Quoting: Sendable {
    package let literal: @Sendable (String) -> String
    package let identifier: @Sendable (String) -> String

    /// - Parameter identifier: nil if names are quoted like strings.
    package init(
      literal: @escaping @Sendable (String) -> String,
      identifier: (@Sendable (String) -> String)? = nil
    ) {
      self.literal = literal
      self.identifier = identifier ?? literal
    }

    /// The SQL standard's rule: an embedded quote is doubled.
    package static let doubled: Quoting = Quoting(
      literal: { QuotedText.quoted($0, with: UInt8(ascii: "'")) },
      identifier: { QuotedText.quoted($0, with: UInt8(ascii: "\"")) })

    package static let json: Quoting = Quoting(literal: { JSON.string($0).serialized() })

    /// Double quotes with backslash escapes, on one line.
    package static let escaped: Quoting = Quoting(literal: {
      "\"" + replacing(["\\": "\\\\", "\"": "\\\"", "\n": "\\n", "\r": "\\r"], in: $0) + "\""
    })

    package static func replacing(_ escapes: [Unicode.Scalar: String], in text: String) -> String {
      text.unicodeScalars.reduce(into: "") { $0 += escapes[$1] ?? String($1) }
    }
  }

  package var offset: Int
  package let quoting: Quoting
  /// The family in whose statement the site is; nil in a command.
  package fileprivate(set) var family: String?

  package init(_ offset: Int, _ quoting: Quoting) {
    (self.offset, self.quoting) = (offset, quoting)
  }

  /// The text as a string with the same offsets, even if it is not valid UTF-8.
  package static func lexable(_ text: [UInt8]) -> String {
    String(validating: text, as: UTF8.self)
      ?? String(decoding: text.map { $0 < 0x80 ? $0 : UInt8(ascii: "_") }, as: UTF8.self)
  }

  /// The indexes of the tokens that are colons, except those after a key, as in `{key:value}`.
  package static func colons(among tokens: [Range<Int>], in text: [UInt8]) -> [Int] {
    let firstBytes = tokens.map { $0.isEmpty ? 0 : text[$0.lowerBound] }
    var brackets: [UInt8] = []
    return tokens.indices.filter { index in
      let byte = firstBytes[index]
      if tokens[index].count == 1, "([{".utf8.contains(byte) { brackets.append(byte) }
      if tokens[index].count == 1, ")]}".utf8.contains(byte) { _ = brackets.popLast() }
      guard byte == UInt8(ascii: ":") else { return false }
      guard index >= 2, brackets.last == UInt8(ascii: "{"),
        "{,".utf8.contains(firstBytes[index - 2])
      else { return true }
      let key = firstBytes[index - 1]
      if "'\"`".utf8.contains(key) { return false }
      let isName = ASCII.isWord(key) || key == UInt8(ascii: "$") || key >= 0x80
      return !isName || tokens[index - 1].upperBound < tokens[index].lowerBound
    }
  }
}

extension HostedSession {
  /// The positions in a statement at which variables are substituted, in order.
  package func variableSites(in statement: [UInt8]) -> [VariableSite] {
    var sites = host.family.shellSupport.variableSites(statement, session)
    for index in sites.indices { sites[index].family = host.family.name }
    return sites
  }
}
