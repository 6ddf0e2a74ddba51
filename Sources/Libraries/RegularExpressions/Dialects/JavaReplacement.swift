/// A replacement string as in Java's `Matcher.replaceAll`: `$1` and `${name}` insert a group, and a
/// backslash escapes the next character.
public struct JavaReplacement: Sendable {
  /// Literal text, each followed by a group.
  private var parts: [(text: [UInt8], group: Int?)] = [([], nil)]

  public init(_ template: String, for pattern: PCREPattern) throws(RegularExpressionError) {
    var reader = PatternReader(template)
    while reader.peek != nil {
      if reader.skip("$") {
        parts[parts.count - 1].group = try Self.group(&reader, pattern)
        parts.append(([], nil))
      } else {
        _ = reader.skip("\\")
        parts[parts.count - 1].text += try reader.next(or: "character to be escaped is missing")
          .utf8
      }
    }
  }

  private static func group(_ reader: inout PatternReader, _ pattern: PCREPattern)
    throws(RegularExpressionError) -> Int
  {
    if reader.skip("{") {
      let name = try reader.text(until: "}")
      guard let group = pattern.groupNames.first(where: { $0.name == name }) else {
        throw .invalid("No group with name {\(name)}")
      }
      return group.index
    }
    guard let index = reader.groupNumber(upTo: pattern.groupCount) else {
      throw .invalid("Illegal group reference")
    }
    guard index <= pattern.groupCount else { throw .invalid("No group \(index)") }
    return index
  }

  /// The size of ``bytes(for:in:)``, to check before it is allocated.
  public func sizeBytes(for match: PCREPattern.Match) -> Int {
    parts.reduce(0) { $0 + $1.text.count + ($1.group.flatMap { match[$0] }?.count ?? 0) }
  }

  /// The text that replaces a match.
  public func bytes(for match: PCREPattern.Match, in subject: [UInt8]) -> [UInt8] {
    parts.flatMap { $0.text + subject[$0.group.flatMap { match[$0] } ?? 0..<0] }
  }
}
