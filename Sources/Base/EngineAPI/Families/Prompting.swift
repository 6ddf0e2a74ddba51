/// Completion, hints and highlighting at the prompt. Every member has a default implementation.
public protocol Prompting: AnyObject {
  /// What the prompt shows of the conversation's state behind the family's name: `[3]`, `(TX)`, or
  /// nothing.
  var promptMark: String { get }
  /// What could stand at a place: commands, options, keys. Looks at a bounded number of keys.
  /// - Parameter offset: of the cursor, in UTF-8 bytes of `text`.
  func completions(in text: String, at offset: Int) -> CompletionList
  /// What is still to be typed after `text`: the rest of the syntax of a command. Shown in grey.
  func hint(after text: String) -> String?
  /// The parts of a text that have a colour, in order and without overlap.
  func tokens(in text: String) -> [Token]
  /// Whether a statement holds a secret in a form that only this family has, such as AUTH. The
  /// shell itself recognizes `PASSWORD 'x'` and its like, and writes neither kind to a file.
  func isSensitive(_ statement: String) -> Bool
  /// What the catalog holds, as the family's own shell lists it: `d`, `dt`, `df`, … with a pattern.
  /// nil if the family has no such listing.
  func listing(_ name: String, pattern: String?, isLong: Bool) throws(EngineError) -> Outcome?
}

extension Prompting {
  public var promptMark: String { "" }

  public func completions(in text: String, at offset: Int) -> CompletionList {
    CompletionList(replaced: offset..<offset, candidates: [])
  }

  public func hint(after text: String) -> String? { nil }

  public func tokens(in text: String) -> [Token] { [] }

  public func isSensitive(_ statement: String) -> Bool { false }

  public func listing(_ name: String, pattern: String?, isLong: Bool) throws(EngineError)
    -> Outcome?
  { nil }
}

/// What could be typed at a place.
public struct CompletionList: Equatable, Sendable {
  /// What a candidate replaces, in UTF-8 offsets.
  public var replaced: Range<Int>
  public var candidates: [Candidate]
  /// There were more than were looked at.
  public var isCut: Bool

  /// One thing that could be typed.
  public struct Candidate: Equatable, Sendable {
    public var text: String
    /// A few words, or empty.
    public var summary: String

    public init(_ text: String, summary: String = "") {
      self.text = text
      self.summary = summary
    }
  }

  public init(replaced: Range<Int>, candidates: [Candidate], isCut: Bool = false) {
    self.replaced = replaced
    self.candidates = candidates
    self.isCut = isCut
  }
}

/// A coloured part of a statement.
public struct Token: Equatable, Sendable {
  /// What the part is, as highlighters name it.
  public enum Kind: Sendable {
    case keyword, function, identifier, string, number, comment, punctuation, parameter, error
  }

  /// In UTF-8 offsets.
  public var range: Range<Int>
  public var kind: Kind

  public init(_ range: Range<Int>, _ kind: Kind) {
    self.range = range
    self.kind = kind
  }
}
