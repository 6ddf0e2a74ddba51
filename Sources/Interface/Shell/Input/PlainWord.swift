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

  /// The equivalent backslash command.
  var command: String {
    switch self {
    case .help(let topic): topic.isEmpty ? "\\help" : "\\help \(topic)"
    case .quit: "\\quit"
    }
  }
}
