import EngineAPI
import SQLSyntax

/// ltxtquery: labels that a path must or must not contain, as in `Europe & !(Russia*@ | Asia)`.
struct LabelTextQuery {
  private indirect enum Node {
    case word(LabelQuery.Variant)
    case not(Node)
    case all([Node])
    case any([Node])
  }

  private static let depthMax = 32
  private static let syntaxError = EngineError.sql(.syntaxError, "syntax error")

  private let root: Node

  /// - Throws: 42601 on a syntax error.
  init(parsing text: [UInt8]) throws(EngineError) {
    var rest = text[...]
    root = try Self.alternatives(&rest, depth: 0)
    guard rest.allSatisfy(ASCII.isSpace) else { throw Self.syntaxError }
  }

  private static func take(_ mark: Unicode.Scalar, _ rest: inout ArraySlice<UInt8>) -> Bool {
    rest = rest.drop(while: ASCII.isSpace)
    return rest.first == UInt8(ascii: mark) && rest.popFirst() != nil
  }

  private static func alternatives(_ rest: inout ArraySlice<UInt8>, depth: Int) throws(EngineError)
    -> Node
  {
    var sides: [Node] = []
    repeat {
      var terms: [Node] = []
      repeat { terms.append(try term(&rest, depth: depth)) } while take("&", &rest)
      sides.append(terms.count == 1 ? terms[0] : .all(terms))
    } while take("|", &rest)
    return sides.count == 1 ? sides[0] : .any(sides)
  }

  private static func term(_ rest: inout ArraySlice<UInt8>, depth: Int) throws(EngineError) -> Node
  {
    guard depth < depthMax else {
      throw .sql(.statementTooComplex, "ltxtquery is nested too deeply")
    }
    if take("!", &rest) { return .not(try term(&rest, depth: depth + 1)) }
    if take("(", &rest) {
      let inner = try alternatives(&rest, depth: depth + 1)
      guard take(")", &rest) else { throw syntaxError }
      return inner
    }
    let word = rest.prefix { !ASCII.isSpace($0) && !"&|!()".utf8.contains($0) }
    rest = rest.dropFirst(word.count)
    guard let variant = try? LabelQuery.Variant(word) else {
      throw .sql(.syntaxError, "operand syntax error")
    }
    return .word(variant)
  }

  var text: [UInt8] { Array(Self.text(of: root, isEnclosed: true).utf8) }

  private static func text(of node: Node, isEnclosed: Bool = false) -> String {
    switch node {
    case .word(let word): return String(decoding: word.formatted, as: UTF8.self)
    case .not(.word(let word)): return "!" + text(of: .word(word))
    case .not(let inner): return "!( \(text(of: inner, isEnclosed: true)) )"
    case .all(let terms): return terms.map { text(of: $0) }.joined(separator: " & ")
    case .any(let sides):
      let list = sides.map { text(of: $0) }.joined(separator: " | ")
      return isEnclosed ? list : "( \(list) )"
    }
  }

  func matches(_ labels: [LabelPath.Label]) -> Bool {
    func holds(_ node: Node) -> Bool {
      switch node {
      case .word(let word): labels.contains { word.matches($0) }
      case .not(let inner): !holds(inner)
      case .all(let terms): terms.allSatisfy(holds)
      case .any(let sides): sides.contains(where: holds)
      }
    }
    return holds(root)
  }
}
