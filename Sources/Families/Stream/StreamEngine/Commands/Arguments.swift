import EngineAPI

/// A command's parsed arguments: positional words and `name=value` options.
struct Arguments {
  struct Option {
    var name: String
    var value: [UInt8]
    var span: Range<Int>

    var text: String { String(decoding: value, as: UTF8.self) }
  }

  private(set) var words: [Word] = []
  private(set) var options: [Option] = []

  /// Separates positional words from options.
  /// - Parameters:
  ///   - command: defines the valid options. If it takes free text, any other word is text, unless
  ///     it looks like a misspelled option.
  /// - Throws: `IllegalArgumentException` for an option that the command does not support.
  init(_ all: ArraySlice<Word>, for command: Command) throws(EngineError) {
    if command.hasNoOptions {
      words = Array(all)
      return
    }
    for word in all {
      guard !word.isQuoted, let (name, value) = Self.option(in: word.bytes) else {
        if !command.flags.isEmpty, !word.isQuoted, command.flags.contains(word.text) {
          options.append(Option(name: word.text, value: Array("true".utf8), span: word.span))
        } else {
          words.append(word)
        }
        continue
      }
      if command.accepts(name) {
        options.append(Option(name: name, value: value, span: word.span))
        continue
      }
      let nearest = NearestName.find(name, among: command.optionNames)
      guard command.takesText, nearest == nil else {
        throw Self.unknownOptionError(name, word, nearest, command)
      }
      words.append(word)
    }
    try check(for: command)
  }

  /// Rejects arguments that a command would otherwise ignore, or detect only after making changes.
  private func check(for command: Command) throws(EngineError) {
    if !command.takesText,
      let word = words.first(where: { !$0.isQuoted && $0.bytes.starts(with: "--".utf8) })
    {
      throw Self.unknownOptionError(word.text, word, nil, command)
    }
    var seen: [String: [UInt8]] = [:]
    for option in options where !option.name.hasPrefix("header.") {
      if command.flags.contains(option.name) { _ = try flag(option.name) }
      guard let other = seen.updateValue(option.value, forKey: option.name), other != option.value,
        !command.repeatable.contains(option.name)
      else { continue }
      throw .usage("'\(option.name)' is given twice, with different values")
    }
  }

  private static func unknownOptionError(
    _ name: String, _ word: Word, _ nearest: String?, _ command: Command
  ) -> EngineError {
    var error = EngineError.usage(
      "'\(command.displayName)' has no option '\(name)'", syntax: command.usage)
    if let nearest {
      error.hint =
        "Did you mean `\(nearest)=`?" + (command.takesText ? " Quote it to use it as a value." : "")
    }
    if !word.span.isEmpty { error.span = SourceSpan(word.span) }
    return error
  }

  /// Splits a `name=value` word; nil if the word is not an option.
  private static func option(in bytes: [UInt8]) -> (name: String, value: [UInt8])? {
    guard let sign = bytes.firstIndex(of: UInt8(ascii: "=")), sign > 0, ASCII.isLetter(bytes[0]),
      bytes[..<sign].allSatisfy({ ASCII.isWord($0) || $0 == 0x2E || $0 == 0x2D })
    else { return nil }
    return (String(decoding: bytes[..<sign], as: UTF8.self), Array(bytes[(sign + 1)...]))
  }

  // MARK: - Reading

  var count: Int { words.count }

  /// The positional argument at `index`; nil if there is none.
  subscript(index: Int) -> Word? { index < words.count ? words[index] : nil }

  func option(_ name: String) -> Option? { options.last { $0.name == name } }

  func text(_ name: String) -> String? { option(name)?.text }

  func flag(_ name: String) throws(EngineError) -> Bool {
    guard let text = text(name) else { return false }
    switch text.lowercased() {
    case "true", "yes", "1": return true
    case "false", "no", "0": return false
    default: throw .usage("\(name) must be true or false, not '\(text)'")
    }
  }

  func number<Number: FixedWidthInteger>(
    _ name: String, as type: Number.Type = Number.self, atLeast least: Number = 0
  ) throws(EngineError) -> Number? {
    guard let text = text(name) else { return nil }
    guard let number = Number(text), number >= least else {
      throw .usage("\(name) must be a number of at least \(least), not '\(text)'")
    }
    return number
  }

  /// Parses an option's value as JSON.
  func json(_ name: String) throws(EngineError) -> JSON? {
    guard let option = option(name) else { return nil }
    do throws(JSON.SyntaxError) { return try JSON(parsing: option.value) } catch {
      throw .usage("\(name) is not valid JSON: \(error.message) at offset \(error.offset)")
    }
  }
}
