import Core

/// A statement as a client gave it: what replicas may have to run again, and people read.
struct ClientStatement: Sendable {
  private enum Content: Sendable {
    case text([UInt8], Parameters)
    case words([[UInt8]])
  }

  private static let labelLengthMax = 40

  private let content: Content
  /// Its beginning, on one line.
  let label: String

  init(_ text: [UInt8], _ parameters: Parameters = .none) {
    content = .text(text, parameters)
    label = Excerpt.line(of: text[...], lengthMax: Self.labelLengthMax)
  }

  init(words: [[UInt8]]) {
    content = .words(words)
    label = Excerpt.line(of: Excerpt.text(ofWords: words)[...], lengthMax: Self.labelLengthMax)
  }

  /// The text as typed; nil for one that came in words.
  var text: [UInt8]? { if case .text(let text, _) = content { text } else { nil } }

  /// The text of a statement of cql: what a driver sends begins with it.
  var leadingText: [UInt8]? { text ?? allWords.first }

  /// The same with another text.
  func replacingText(with new: [UInt8]) -> ClientStatement {
    guard case .text(_, let parameters) = content else { return self }
    return ClientStatement(new, parameters)
  }

  func run(in session: any Session) throws(EngineError) -> Outcome {
    switch content {
    case .text(let text, let parameters): try session.execute(text.span, parameters: parameters)
    case .words(let words): try session.execute(words: words)
    }
  }

  /// All its words, if it came in words.
  var allWords: [[UInt8]] { if case .words(let words) = content { words } else { [] } }

  /// Its words, as far as they are short; those of a text are what blanks part.
  var words: [String] {
    switch content {
    case .text(let text, _):
      text.prefix(200).split(whereSeparator: ASCII.isSpace)
        .map { String(decoding: $0, as: UTF8.self) }
    case .words(let words): words.prefix(8).map { String(decoding: $0.prefix(40), as: UTF8.self) }
    }
  }
}

// On the disk.
extension ClientStatement {
  /// What ``init(json:)`` reads.
  var json: JSON {
    switch content {
    case .words(let words): return .array(words.map { .string(Base64.text(of: $0)) })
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

  /// - Returns: nil for anything else.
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
