import EngineAPI
import Simulation
import Workbench

/// The words after a command's name, each bound to a keyword or placeholder of its syntax.
///
/// A command's declaration reads typed values from here, once, to build its ``Action``.
struct CommandArguments {
  /// Words that end something in other programs, where Loupe has `off`.
  static let endings = ["end", "stop", "close", "quit", "exit", "cancel"]

  let command: MetaCommand
  /// For looking up names. Parsing changes nothing.
  let workbench: Workbench
  let files: any FileStore
  /// Whether the name was followed by `+`.
  let isLong: Bool
  /// Without their quotes.
  var words: [String]
  /// The text after the name, as typed.
  var text: String
  /// What each word stands for; nil for an option. Empty if the command reads its own text.
  private var terms: [CommandGrammar.Term?] = []

  /// Splits a line that starts with a backslash.
  /// - Throws: `usage` for an unknown command, suggesting the closest match.
  init(parsing line: String, in workbench: Workbench, files: any FileStore) throws(EngineError) {
    let trimmed = line.trimmed
    guard trimmed.hasPrefix("\\") else {
      throw .usage("Loupe's own commands start with a backslash", hint: "\\help lists them")
    }
    let name = trimmed.dropFirst().prefix { !$0.isWhitespace }
    guard let command = MetaCommand.named(String(name)) else {
      let harmless = MetaCommand.all.filter { !$0.destroysData }
      throw .unknownCommand(String(name), known: harmless.map(\.name))
    }
    self.command = command
    self.workbench = workbench
    self.files = files
    isLong = name.hasSuffix("+")
    text = trimmed.dropFirst(name.utf8.count + 1).trimmed
    words = Self.words(of: text)
  }

  /// The command in its own name.
  var line: String { "\\\(command.name)\(isLong ? "+" : "") \(text)".trimmed }

  /// The command as typed, without its last word.
  var lineWithoutLastWord: String { String(line.dropLast(words.last?.count ?? 0)).trimmed }

  // MARK: - Typed values

  /// The word for a placeholder; nil if the call has none.
  subscript(placeholder: String) -> String? { all(placeholder).first }

  /// The words for a placeholder that repeats.
  func all(_ placeholder: String) -> [String] {
    assert(command.grammar.names.contains(placeholder), "\(command.usage) lacks \(placeholder)")
    return zip(words, terms).filter { $1 == .placeholder(placeholder) }.map(\.0)
  }

  func required(_ placeholder: String) throws(EngineError) -> String {
    guard let word = self[placeholder] else { throw usageError() }
    return word
  }

  /// Whether the call has a keyword, or an option such as `--json`.
  func has(_ keyword: String) -> Bool {
    zip(words, terms).contains { $0 == keyword && ($1 == nil || $1 == .keyword(keyword)) }
  }

  /// The value of an option such as `format=`.
  func option(_ name: String) -> String? {
    zip(words, terms).filter { $1 == nil }.map { NamedValue($0.0) }.last { $0.name == name }?.value
  }

  /// The value of `on | off`.
  var flag: Bool? { has("on") ? true : has("off") ? false : nil }

  /// A number above 0.
  func count(_ placeholder: String = "N") throws(EngineError) -> Int? {
    guard let word = self[placeholder] else { return nil }
    guard let count = Int(word), count > 0 else { throw usageError() }
    return count
  }

  func duration() throws(EngineError) -> TypedDuration? {
    guard let text = self["DURATION"] else { return nil }
    guard let milliseconds = Ticks.parseMilliseconds(text) else { throw usageError() }
    return TypedDuration(
      text: text, milliseconds: milliseconds, ticks: Ticks.parse(text, atMost: .max))
  }

  var seed: UInt64? { self["SEED"].flatMap { UInt64($0) } }

  func family() throws(EngineError) -> Int? {
    guard let name = self["FAMILY"] else { return nil }
    guard !workbench.families.isEmpty else { throw .noFamilies() }
    return try workbench.families.requireIndex(named: name)
  }

  // MARK: - Checking

  /// The arguments bound to the command's syntax, in the one spelling of each type.
  /// - Throws: `usage`, which names the argument that is missing, surplus or of the wrong type.
  func checked() throws(EngineError) -> CommandArguments {
    guard command.text == .grammar else { return self }
    let grammar = command.grammar
    do throws(CommandGrammar.Mismatch) { return bound(to: try grammar.read(words)) } catch {
      let other = command.programSyntax.flatMap { try? CommandGrammar($0).read(words) }
      guard let reading = other ?? (try? grammar.read(words.flatMap(grammar.spellingOut))) else {
        throw self.error(for: error)
      }
      return bound(to: reading)
    }
  }

  private func bound(to reading: [CommandGrammar.Binding]) -> CommandArguments {
    var bound = self
    bound.terms = reading.map(\.term)
    bound.words = reading.map(\.word)
    guard bound.words != words else { return bound }
    bound.text = bound.words.map { word in
      word.isEmpty || word.contains { $0.isWhitespace || "'\"".contains($0) }
        ? VariableSite.Quoting.doubled.literal(word) : word
    }.joined(separator: " ")
    return bound
  }

  private func error(for mismatch: CommandGrammar.Mismatch) -> EngineError {
    let name = "\\" + command.name
    let texts = mismatch.expected.map { $0.type?.noun ?? $0.text }
    let choices =
      texts.count > 2
      ? texts.dropLast().joined(separator: ", ") + " or \(texts[texts.count - 1])"
      : texts.joined(separator: " or ")
    guard let word = mismatch.word else { return usageError("\(name) needs \(choices)") }
    let shown = quoting(word)
    var error = usageError(
      texts.isEmpty ? "\(name) does not take \(shown)" : "\(name) expects \(choices), not \(shown)")
    let keywords = mismatch.expected.filter { $0.type == nil }.map(\.text) + command.grammar.options
    if keywords.contains("off"), Self.endings.contains(word.lowercased()) {
      error.hint = "Did you mean `\(name) off`?"
    } else if let near = NearestName.hint(word, among: keywords), let usage = error.hint {
      error.hint = "\(near) \(usage)"
    }
    return error
  }

  private func quoting(_ text: String) -> String {
    workbench.passwords.isIn(line)
      ? "these words" : "'\(Excerpt.line(of: ArraySlice(text.utf8), lengthMax: 40))'"
  }

  /// An error whose hint shows the syntax.
  func usageError(_ message: String? = nil) -> EngineError {
    let fault = text.isEmpty ? "needs an argument" : "cannot use \(quoting(text))"
    return EngineError(
      "usage", .syntax, message ?? "\\\(command.name) \(fault)",
      hint: "The syntax is `\(command.usage)`. See \\help \(command.name).")
  }

  /// The error of a failed call, with the command that was probably meant as its hint.
  func addingNearMiss(to error: EngineError) -> EngineError {
    var error = error
    let call = NearMiss(words: words, text: text, workbench: workbench)
    if error.category != .interrupted, let hint = command.nearMiss?(call) { error.hint = hint }
    return error
  }

  /// Splits text at whitespace, except inside single or double quotes. A doubled quote inside
  /// quotes stands for itself.
  static func words(of text: String) -> [String] {
    var words: [String] = []
    var word: String?
    var quote: Unicode.Scalar?
    var rest = text.unicodeScalars[...]
    while let scalar = rest.popFirst() {
      if scalar == quote, rest.first != scalar {
        quote = nil
      } else if quote == nil, scalar.properties.isWhitespace {
        if let done = word.take() { words.append(done) }
      } else {
        if word == nil { word = "" }
        if scalar == quote { rest.removeFirst() }
        if quote == nil, scalar == "'" || scalar == "\"" {
          quote = scalar
        } else {
          word?.unicodeScalars.append(scalar)
        }
      }
    }
    if let word { words.append(word) }
    return words
  }
}

/// A duration, with its spelling for the name of a step.
struct TypedDuration {
  let text: String
  let milliseconds: Int64
  /// Nil if it is too long for a cluster's clock.
  let ticks: Tick?
}

/// The words of a call that has failed, which may have been meant for another command.
struct NearMiss {
  let words: [String]
  let text: String
  let workbench: Workbench

  var first: String { words.first ?? "" }
  var endsWithOff: Bool { words.last == "off" }

  var namesNode: Bool {
    first.drop { $0 == "@" }.wholeMatch(of: /n\d+|primary|leader|replica/) != nil
  }

  /// The hint for a data file, which only `\import` reads.
  var importHint: String? {
    ["csv", "tsv", "json", "jsonl", "xlsx", "gz"].contains(Family.fileExtension(of: first))
      ? "`\\import \(text)` loads a file." : nil
  }
}
