import EngineAPI
import EngineHost
import RegularExpressions
import Workbench

/// Suggests the line to type when a user enters a command of another shell or another family.
///
/// It only adds hints to failed statements, so it never changes what a valid statement does.
struct CommandAliases {
  /// The longest statement that is quoted in a hint.
  private static let shownSizeBytesMax = 60
  /// The longest input that is checked for a command from another shell or family.
  private static let sizeBytesMax = 4096

  private let workbench: Workbench

  init(_ workbench: Workbench) { self.workbench = workbench }

  /// Adds a hint with the equivalent Loupe command to an error, if one is known.
  /// - Parameter statement: a statement of the family, or a command including its backslash.
  func addingHint(_ error: EngineError, of statement: String, in family: Family?) -> EngineError {
    guard let family, statement.utf8.count <= Self.sizeBytesMax else { return error }
    let text = Self.normalized(statement)
    var improved = error
    if let line = line(for: text, in: family) {
      improved.hint = line.hasSuffix(".") ? line : "In Loupe, use `\(line)`"
    } else if error.hint?.hasPrefix("Did you mean") != false,
      let home = owningFamily(of: text, from: family)
    {
      improved.hint =
        text.utf8.count <= Self.shownSizeBytesMax && !destroysData(text, in: home)
        ? "That is for \(home.name): `\(home.name) \(text)\(terminator(of: text, in: home))`"
        : "That is for \(home.name): type `\(home.name)` to switch to it."
    }
    return improved
  }

  /// Whether the text is invalid in the current family but is a complete one-line command
  /// elsewhere, so that no `;` will follow.
  func isForeign(_ statement: String) -> Bool {
    guard let family = workbench.current.family, !statement.contains("\n"),
      statement.utf8.count <= Self.sizeBytesMax
    else { return false }
    let bytes = Array(statement.utf8.drop(while: Whitespace.contains))
    guard workbench.route(bytes.span, in: bytes.indices) == nil else { return false }
    let text = Self.normalized(statement)
    return line(for: text, in: family) != nil || owningFamily(of: text, from: family) != nil
  }

  private func line(for text: String, in family: Family) -> String? {
    if let home = selectedFamily(of: text) {
      return home.name == family.name
        ? "You are already in that family. Type a statement." : home.name
    }
    let equivalents = family.shellSupport.equivalents
    for alias in CommandAlias.all {
      let own = alias.intent.flatMap { equivalents[$0] }
      guard let equivalent = own ?? alias.fallback.map(CommandEquivalent.line),
        let words = alias.typed.lazy.compactMap({ Glob($0).captures(of: text) }).first
      else { continue }
      switch equivalent {
      case .native: return nil
      case .inNativeFamily:
        let native = workbench.families.first { other in
          alias.intent.flatMap { other.shellSupport.equivalents[$0] } == .native
        }
        return native.map { "\($0.name) \(text)\(terminator(of: text, in: $0))" }
      case .line(let line):
        let filled = line.replacingLast("*", with: words.first ?? "")
          .replacingLast("%", with: words.last ?? "")
        return filled.isEmpty || filled == text ? nil : filled
      }
    }
    return nil
  }

  /// The family that a client's command line starts, or that `use SYSTEM` names.
  private func selectedFamily(of text: String) -> Family? {
    let families = workbench.families
    if let name = Glob("use *").captures(of: text)?.first?.lowercased() {
      return families.index(named: name).map { families[$0] }
        ?? families.first { $0.shellSupport.clientPrograms.contains(name + "**") }
    }
    return families.first { family in
      family.shellSupport.clientPrograms.contains { Glob($0).captures(of: text) != nil }
    }
  }

  /// Another family that recognizes the text's first keyword, if `family` does not.
  func owningFamily(of text: String, from family: Family) -> Family? {
    guard let word = text.split(separator: " ").first?.lowercased(),
      !family.hasStatement(startingWith: word)
    else { return nil }
    let found = workbench.families.filter {
      $0.name != family.name && $0.hasStatement(startingWith: word)
    }
    return found.first { $0.shellSupport.ownsSharedKeywords } ?? found.first
  }

  private func mainSession(of family: Family) -> (any Session)? {
    workbench.families.firstIndex { $0.name == family.name }.flatMap {
      try? workbench.hostedSession(family: $0, session: Workbench.mainSession).session
    }
  }

  /// Users tend to run whatever a hint suggests, so no hint spells out such a statement.
  private func destroysData(_ text: String, in family: Family) -> Bool {
    mainSession(of: family)?.facts(ofText: text)?.contains(.destroysData) == true
  }

  /// The terminator that the text needs in a family: `;` or the empty string.
  private func terminator(of text: String, in family: Family) -> String {
    let bytes = Array((text + "\n").utf8)
    let extent = mainSession(of: family)?.extent(of: bytes.span, isAtEnd: false)
    return extent == .incomplete ? ";" : ""
  }

  /// Collapses whitespace into single spaces and strips the trailing `;`.
  static func normalized(_ text: String) -> String {
    var text = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    while text.last == ";" || text.last == " " { text.removeLast() }
    return text
  }
}

extension String {
  /// Replaces the last occurrence of a character with `text`. Does nothing if `text` is empty.
  fileprivate func replacingLast(_ character: Character, with text: String) -> String {
    guard !text.isEmpty, let index = lastIndex(of: character) else { return self }
    return self[..<index] + text + self[self.index(after: index)...]
  }
}

extension Console {
  /// Whether errors suggest an equivalent command. They do for statements typed at the prompt.
  public var suggestsEquivalents: Bool {
    get { printer.hints.aliases != nil }
    set { printer.hints.aliases = newValue ? CommandAliases(workbench) : nil }
  }
}
