/// One line of expected output, which may contain wildcards.
///
///     took [..] ms, <count> rows          "took " ([..] " ms, ") (<count> " rows")
///
/// Each wildcard matches as little as possible without backtracking, and the last one matches the
/// rest. Matching takes O(line length × longest literal) time.
struct LinePattern: Equatable {
  /// The values captured by named wildcards so far, over the whole lesson.
  typealias Captures = [String: [UInt8]]

  /// A wildcard and the literal text that follows it.
  private struct Part: Equatable {
    /// The wildcard's name; nil for `[..]`.
    var name: String?
    /// The allowed range of a numeric wildcard such as `{1..10}`.
    var range: ClosedRange<Double>?
    var text: [UInt8] = []
  }

  /// The literal text before the first wildcard.
  private var start: [UInt8] = []
  private var parts: [Part] = []

  init(_ line: String, readsRanges: Bool) {
    var rest = Array(line.utf8)[...]
    while let byte = rest.first {
      if rest.starts(with: "[..]".utf8) {
        parts.append(Part())
        rest.removeFirst(4)
      } else if readsRanges, let (range, length) = Self.range(at: rest) {
        parts.append(Part(range: range))
        rest.removeFirst(length)
      } else if let name = Self.name(at: rest) {
        parts.append(Part(name: name))
        rest.removeFirst(name.utf8.count + 2)
      } else {
        if parts.isEmpty { start.append(byte) } else { parts[parts.count - 1].text.append(byte) }
        rest.removeFirst()
      }
    }
  }

  var hasWildcards: Bool { !parts.isEmpty }

  /// - Parameter captures: receives the values of named wildcards; invalid if the line does not
  ///   match.
  func matches(_ line: String, _ captures: inout Captures) -> Bool {
    var rest = Array(line.utf8)[...]
    guard rest.starts(with: start) else { return false }
    rest.removeFirst(start.count)
    for (index, part) in parts.enumerated() {
      // Text before a number must not take its sign or its first digits.
      let precedesNumber = part.text.isEmpty && parts.dropFirst(index + 1).first?.range != nil
      if precedesNumber, part.range == nil {
        rest = rest.drop { !Self.isNumeric($0) }
        continue
      }
      let known = part.name.flatMap { captures[$0] }
      let lengthMax = rest.count - part.text.count
      let lengthMin = known?.count ?? (index == parts.count - 1 ? max(0, lengthMax) : 0)
      guard lengthMin <= lengthMax, known.map(rest.starts(with:)) ?? true else { return false }
      let length = (lengthMin...(known?.count ?? lengthMax)).first {
        rest.dropFirst($0).starts(with: part.text)
      }
      guard let length else { return false }
      if let range = part.range {
        let number = Double(String(decoding: rest.prefix(length), as: UTF8.self))
        guard let number, range.contains(number) else { return false }
      }
      if let name = part.name { captures[name] = Array(rest.prefix(length)) }
      rest.removeFirst(length + part.text.count)
    }
    return rest.isEmpty
  }

  private static func isNumeric(_ byte: UInt8) -> Bool { "-0123456789".utf8.contains(byte) }

  /// Parses a leading `{1..10}`, `{..10}` or `{1..}`, and returns it with its length.
  private static func range(at text: ArraySlice<UInt8>) -> (ClosedRange<Double>, Int)? {
    guard text.first == UInt8(ascii: "{"), let end = text.firstIndex(of: UInt8(ascii: "}")) else {
      return nil
    }
    let inner = String(decoding: text[..<end].dropFirst(), as: UTF8.self)
    let bounds = inner.split(separator: "..", omittingEmptySubsequences: false)
    guard bounds.count == 2, let low = bounds[0].isEmpty ? -.infinity : Double(bounds[0]),
      let high = bounds[1].isEmpty ? .infinity : Double(bounds[1]), low <= high
    else { return nil }
    return (low...high, end - text.startIndex + 1)
  }

  /// Parses a leading `<name>`, made of lowercase letters, digits and `-`.
  private static func name(at text: ArraySlice<UInt8>) -> String? {
    guard text.first == UInt8(ascii: "<") else { return nil }
    let name = text.dropFirst().prefix { byte in
      (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
        || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) || byte == UInt8(ascii: "-")
    }
    guard !name.isEmpty, text.dropFirst(name.count + 1).first == UInt8(ascii: ">") else {
      return nil
    }
    return String(decoding: name, as: UTF8.self)
  }
}
