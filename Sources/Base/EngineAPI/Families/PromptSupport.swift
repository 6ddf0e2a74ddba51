/// Completion, hints and highlighting at the prompt. Every member has a default implementation.
public protocol PromptSupport: AnyObject {
  /// The session state shown after the family name in the prompt, such as `[3]` or `(TX)`; may be
  /// empty. It is only for display.
  var promptMark: String { get }
  /// Completions at the cursor: commands, options and keys. Only a bounded number of keys is
  /// scanned.
  /// - Parameter offset: the cursor position, as a UTF-8 offset into `text`.
  func completions(in text: String, at offset: Int) -> CompletionList
  /// The remaining syntax of the command being typed, shown in gray after `text`.
  func hint(after text: String) -> String?
  /// The tokens to highlight, in order and without overlap.
  func tokens(in text: String) -> [Token]
  /// Lists catalog objects that match a pattern, like the family's native shell does for `d`, `dt`,
  /// `df` and so on; nil if the family has no such listing.
  func listing(_ name: String, pattern: String?, isLong: Bool) throws(EngineError) -> Outcome?
}

extension PromptSupport {
  public var promptMark: String { "" }

  public func completions(in text: String, at offset: Int) -> CompletionList {
    CompletionList(replaced: offset..<offset, candidates: [])
  }

  public func hint(after text: String) -> String? { nil }

  public func tokens(in text: String) -> [Token] { [] }

  public func listing(_ name: String, pattern: String?, isLong: Bool) throws(EngineError)
    -> Outcome?
  { nil }
}

/// The completion candidates at a cursor position.
public struct CompletionList: Equatable, Sendable {
  /// The UTF-8 range of the input that a candidate replaces.
  public var replaced: Range<Int>
  public var candidates: [Candidate]
  /// Whether the search stopped before it had found all candidates.
  public var isTruncated: Bool

  /// A single completion candidate.
  public struct Candidate: Equatable, Sendable {
    public var text: String
    /// A short description of the candidate; may be empty.
    public var summary: String

    public init(_ text: String, summary: String = "") {
      self.text = text
      self.summary = summary
    }
  }

  public init(replaced: Range<Int>, candidates: [Candidate], isTruncated: Bool = false) {
    self.replaced = replaced
    self.candidates = candidates
    self.isTruncated = isTruncated
  }
}

/// A syntax-highlighted span of a statement.
public struct Token: Equatable, Sendable {
  /// The token's syntax highlighting class.
  public enum Kind: Sendable {
    case keyword, function, identifier, string, number, comment, punctuation, parameter, error
  }

  /// The token's range, in UTF-8 offsets.
  public var range: Range<Int>
  public var kind: Kind

  public init(_ range: Range<Int>, _ kind: Kind) {
    self.range = range
    self.kind = kind
  }
}
