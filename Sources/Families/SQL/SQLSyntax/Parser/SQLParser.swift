import EngineAPI

/// The module's entry point: parses SQL text into syntax trees.
public enum SQLParser {
  /// Parses all statements in `text`, skipping empty ones.
  /// - Parameters:
  ///   - heightMax: the maximum expression tree height, chosen so that the caller can walk the tree
  ///     without overflowing its stack.
  ///   - stack: allows nesting for as long as stack space remains. If nil, a fixed limit that is
  ///     safe on any stack applies.
  /// - Throws: 42601, or another error of PostgreSQL's grammar, at the first invalid token.
  public static func parse(
    _ text: Span<UInt8>, heightMax: Int = smallHeightMax, stack: StackMeter? = nil
  ) throws(EngineError) -> [ParsedStatement] {
    try text.withUnsafeBufferPointer { (bytes) throws(EngineError) in
      try parse(bytes, heightMax: heightMax, stack)
    }
  }

  /// A tree height limit that is safe on any thread's stack. The height of `1 + 1 + …` equals its
  /// length.
  public static let smallHeightMax = 1000

  public static func parse(_ text: String) throws(EngineError) -> [ParsedStatement] {
    let bytes = Array(text.utf8)
    return try parse(bytes.span)
  }

  /// Parses text that consists of a single expression, such as a column default or a CHECK
  /// condition.
  /// - Parameters: see ``parse(_:heightMax:stack:)``.
  public static func parseExpression(
    _ text: String, heightMax: Int = smallHeightMax, stack: StackMeter? = nil
  ) throws(EngineError) -> Expression {
    try parseEntire(text) { (parser: inout Parser) throws(EngineError) in
      parser.heightMax = heightMax
      parser.stack = stack
      return try parser.expression()
    }
  }

  /// Parses text that consists of a single type name, such as the argument of `to_regtype`.
  public static func parseTypeName(_ text: String) throws(EngineError) -> TypeName {
    try parseEntire(text) { (parser: inout Parser) throws(EngineError) in try parser.typeName() }
  }

  private static func parse(
    _ bytes: UnsafeBufferPointer<UInt8>, heightMax: Int, _ stack: StackMeter?
  ) throws(EngineError) -> [ParsedStatement] {
    guard bytes.count < Int(Int32.max) else {
      throw EngineError(.programLimitExceeded, .limit, "statement is longer than 2 GB")
    }
    var parser = Parser(bytes)
    parser.heightMax = heightMax
    parser.stack = stack
    do throws(EngineError) {
      return try parser.statements()
    } catch {
      throw SyntaxHint.improved(error, in: bytes, failing: parser)
    }
  }

  private static func parseEntire<Result>(
    _ text: String, _ parse: (inout Parser) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let bytes = Array(text.utf8)
    return try bytes.span.withUnsafeBufferPointer { (buffer) throws(EngineError) in
      var parser = Parser(buffer)
      let result = try parse(&parser)
      guard parser.atToken(.end) else { throw parser.unexpected() }
      return result
    }
  }
}

extension SQLParser {
  /// The table of a leading INSERT or COPY. It reads only the first tokens.
  public static func filledTable(in text: String) -> QualifiedName? {
    var text = text
    return text.withUTF8 { bytes in
      var parser = Parser(bytes)
      guard parser.take(.insert) && parser.take(.into) || parser.take(.copy) else { return nil }
      return try? parser.qualifiedName()
    }
  }
}
