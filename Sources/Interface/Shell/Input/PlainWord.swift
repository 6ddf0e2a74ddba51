/// A help or quit keyword that most shells accept, typed without a backslash.
enum PlainWord: Equatable {
  /// `help` or `?`, with an optional topic: `help SELECT`.
  case help(topic: String)
  /// `exit` or `quit`.
  case quit

  /// - Returns: nil if the text is not one of these keywords.
  init?(_ text: some StringProtocol) {
    let words = text.split { $0.isWhitespace || $0 == ";" }
    guard let first = words.first else { return nil }
    switch (first.lowercased(), words.count) {
    case ("help", ...3), ("?", ...3):
      self = .help(topic: words.dropFirst().joined(separator: " "))
    case ("exit", 1), ("quit", 1): self = .quit
    default: return nil
    }
  }

  /// A search of any length, such as `? why is my query slow`. It is recognized only at the start
  /// of a statement, because `?` is also an operator.
  init?(search text: String) {
    let line: Substring = text.drop { $0 == " " }
    let isHelp: Bool = line.prefix(5).lowercased() == "help " && !line.contains("=")
    guard isHelp || line.first == "?", !line.contains("\n") else { return nil }
    let words = line.dropFirst(isHelp ? 5 : 1).split { $0.isWhitespace || ";'\"`".contains($0) }
    self = .help(topic: words.joined(separator: " "))
  }

  /// The equivalent backslash command.
  var command: String {
    switch self {
    case .help(let topic): topic.isEmpty ? "\\help" : "\\help \(topic)"
    case .quit: "\\quit"
    }
  }
}
