import EngineAPI

/// The range of a node in the statement text, in UTF-8 byte offsets.
///
/// All spans compare equal, so that tree equality ignores source positions.
public struct SyntaxSpan: Equatable, Sendable {
  public var start: Int32
  public var end: Int32

  public init(_ start: Int, _ end: Int) {
    self.start = Int32(truncatingIfNeeded: start)
    self.end = Int32(truncatingIfNeeded: end)
  }

  /// The span of a synthesized node, which has no source text.
  public static let none = SyntaxSpan(0, 0)

  /// The span to report in errors, or nil for a synthesized node.
  public var source: SourceSpan? {
    end > start ? SourceSpan(Int(start)..<Int(end)) : nil
  }

  /// Returns the span from the start of this one to the end of `last`.
  public func through(_ last: SyntaxSpan) -> SyntaxSpan {
    SyntaxSpan(Int(start), Int(max(end, last.end)))
  }

  public static func == (a: SyntaxSpan, b: SyntaxSpan) -> Bool { true }
}
