import Core
import EngineHost
import RegularExpressions
import Workbench

/// Finds the line to type for somebody who typed what another shell, or another family, knows.
///
/// It has a say only when a statement has failed: what a family understands stays what it is.
struct CommandAliases {
  /// A longer text is not repeated in a hint.
  private static let shownSizeBytesMax = 60
  /// A longer text is no slip.
  private static let sizeBytesMax = 4096

  private let workbench: Workbench

  init(_ workbench: Workbench) { self.workbench = workbench }

  /// An error with the line to type as its hint, where one is known.
  /// - Parameter statement: a statement of the family, or a command with its backslash.
  func improving(_ error: EngineError, of statement: String, in family: Family?) -> EngineError {
    guard let family, statement.utf8.count <= Self.sizeBytesMax else { return error }
    let text = Self.normalized(statement)
    var improved = error
    if let line = line(for: text, in: family) {
      improved.hint = line.hasSuffix(".") ? line : "Here that is `\(line)`"
    } else if error.hint?.hasPrefix("Did you mean") != false,
      let home = home(of: text, from: family)
    {
      improved.hint =
        text.utf8.count <= Self.shownSizeBytesMax && !NearestName.deletes(text)
        ? "That is for \(home.name): `\(home.name) \(text)\(end(of: text, in: home))`"
        : "That is for \(home.name): `\(home.name)` alone goes there."
    }
    return improved
  }

  /// Whether a text is no statement of the current family, but ends at the end of its line
  /// elsewhere: no `;` will come.
  func isForeign(_ statement: String) -> Bool {
    guard let family = workbench.currentFamily, !statement.contains("\n"),
      statement.utf8.count <= Self.sizeBytesMax
    else { return false }
    let bytes = Array(statement.utf8.drop(while: Whitespace.contains))
    guard workbench.route(bytes.span, in: bytes.indices) == nil else { return false }
    let text = Self.normalized(statement)
    return line(for: text, in: family) != nil || home(of: text, from: family) != nil
  }

  /// From the table of habits.
  private func line(for text: String, in family: Family) -> String? {
    for habit in CommandAlias.all {
      guard let line = habit.line(in: family.name) else { continue }
      for typed in habit.typed {
        guard let words = Glob(typed).captures(of: text) else { continue }
        let due = line.replacingLast("*", with: words.first ?? "")
          .replacingLast("%", with: words.last ?? "").replacingLast("&", with: text)
        return due.isEmpty || due == text ? nil : due
      }
    }
    return nil
  }

  /// Another family that has a statement of this beginning, which this one has not.
  func home(of text: String, from family: Family) -> Family? {
    guard let word = text.split(separator: " ").first?.lowercased(),
      !family.hasStatement(startingWith: word)
    else { return nil }
    // `CREATE` begins statements of cql and `SELECT` one of kv: mostly they are meant for sql.
    let found = workbench.families.filter {
      $0.name != family.name && $0.hasStatement(startingWith: word)
    }
    return found.first { $0.name == "sql" } ?? found.first
  }

  /// `;` where the family waits for one.
  private func end(of text: String, in family: Family) -> String {
    guard let index = workbench.families.firstIndex(where: { $0.name == family.name }),
      let conversation = try? workbench.conversation(family: index, session: Workbench.mainSession)
    else { return "" }
    let bytes = Array((text + "\n").utf8)
    let extent = conversation.session.extent(of: bytes.span, isAtEnd: false)
    return extent == .incomplete ? ";" : ""
  }

  /// On one line, without the `;` at its end.
  static func normalized(_ text: String) -> String {
    var text = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    while text.last == ";" || text.last == " " { text.removeLast() }
    return text
  }
}

extension String {
  /// The last of a character replaced by a text, unless that is empty.
  fileprivate func replacingLast(_ character: Character, with text: String) -> String {
    guard !text.isEmpty, let index = lastIndex(of: character) else { return self }
    return self[..<index] + text + self[self.index(after: index)...]
  }
}

extension Console {
  /// Whether errors say what does the same here: for statements that a person has typed.
  public var knowsHabits: Bool {
    get { habits != nil }
    set { habits = newValue ? CommandAliases(workbench) : nil }
  }
}
