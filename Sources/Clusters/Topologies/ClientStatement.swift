import EngineAPI

/// A `Submission` that owns its text, so that it can wait, travel between nodes and be stored.
package struct ClientStatement: Sendable {
  private enum Content: Sendable {
    case text([UInt8], Parameters)
    case words([[UInt8]])
    case request(any Request)
  }

  private static let labelLengthMax = 160

  private let content: Content
  /// The start of the statement on a single line, for display. It ends before any password.
  package let label: String

  package init(_ text: [UInt8], _ parameters: Parameters = .none) {
    content = .text(text, parameters)
    // A NUL begins the attached files, which may be binary.
    label = Self.label(of: text.firstIndex(of: 0).map { Array(text[..<$0]) } ?? text)
  }

  package init(words: [[UInt8]]) {
    content = .words(words)
    label = Self.label(of: Excerpt.text(ofWords: words))
  }

  package init(request: any Request) {
    content = .request(request)
    label = Self.label(of: Array(request.summary.line.utf8))
  }

  package init(_ submission: Submission) {
    switch submission {
    case .text(let text, let parameters): self.init(Array(text), parameters)
    case .words(let words): self.init(words: words)
    case .request(let request): self.init(request: request)
    }
  }

  private static func label(of text: [UInt8]) -> String {
    SecretWords.truncating(Excerpt.line(of: text[...], lengthMax: labelLengthMax))
  }

  /// The decoded request; nil for text and words, including a request that was read from disk.
  package var request: (any Request)? {
    if case .request(let request) = content { request } else { nil }
  }

  /// The text as typed; nil for words and requests.
  package var text: [UInt8]? { if case .text(let text, _) = content { text } else { nil } }

  /// The parameters of a text.
  package var parameters: Parameters {
    if case .text(_, let parameters) = content { parameters } else { .none }
  }

  /// Returns a copy with different text. Words and requests are returned unchanged.
  package func replacingText(with new: [UInt8]) -> ClientStatement {
    guard case .text(_, let parameters) = content else { return self }
    return ClientStatement(new, parameters)
  }

  package func run(in session: any Session) throws(EngineError) -> Outcome {
    try withSubmission { (submission) throws(EngineError) in try submission.run(in: session) }
  }

  package func withSubmission<Value, Failure>(_ body: (Submission) throws(Failure) -> Value)
    throws(Failure) -> Value
  {
    switch content {
    case .text(let text, let parameters):
      try text.withUnsafeBufferPointer { (text) throws(Failure) in try body(.text(text, parameters))
      }
    case .words(let words): try body(.words(words))
    case .request(let request): try body(.request(request))
    }
  }

  /// All its words, or a request's stored words; empty for text.
  package var allWords: [[UInt8]] {
    switch content {
    case .text: []
    case .words(let words): words
    case .request(let request): request.storedWords
    }
  }

  /// The leading words of the statement, truncated. Text is split at whitespace.
  package var words: [String] {
    switch content {
    case .text(let text, _):
      text.prefix(200).split(whereSeparator: ASCII.isSpace)
        .map { String(decoding: $0, as: UTF8.self) }
    case .words, .request: allWords.prefix(8).map { String(decoding: $0.prefix(40), as: UTF8.self) }
    }
  }
}

// MARK: - Serialization
extension ClientStatement {
  /// The serialized form, which ``init(json:)`` decodes.
  var json: JSON {
    switch content {
    case .words, .request: return .array(allWords.map { .string(Base64.text(of: $0)) })
    case .text(let text, let parameters):
      var members = [JSON.Member("text", .string(Base64.text(of: text)))]
      switch parameters {
      case .none: break
      case .positional(let values): members.append(.init("values", .array(values)))
      case .named(let values): members.append(.init("values", .object(values)))
      }
      return .object(members)
    }
  }

  /// - Returns: nil if `json` is not a serialized statement.
  init?(json: JSON) {
    if case .array(let words) = json {
      self.init(words: words.compactMap { $0.stringValue.flatMap { Base64.bytes(of: $0) } })
      return
    }
    guard let text = json["text"]?.stringValue.flatMap({ Base64.bytes(of: $0) }) else { return nil }
    switch json["values"] {
    case .array(let values)?: self.init(text, .positional(values))
    case .object(let members)?: self.init(text, .named(members))
    default: self.init(text)
    }
  }
}
