import EngineAPI
import SQLSyntax

/// Reads the types that `BinaryForm+Structured.swift` writes.
extension BinaryReader {
  private static func invalid(_ type: String) -> EngineError {
    .sql(.invalidBinaryRepresentation, "invalid external \(type) data")
  }

  private mutating func count(for type: String) throws(EngineError) -> Int {
    let count = Int(try integer(Int32.self))
    guard count >= 0 else { throw Self.invalid(type) }
    return count
  }

  private mutating func sizedText() throws(EngineError) -> [UInt8]? {
    let size = Int(try integer(Int32.self))
    return size < 0 ? nil : Array(try take(size))
  }

  private mutating func terminatedText() throws(EngineError) -> [UInt8] {
    var text: [UInt8] = []
    while case let byte = try integer(UInt8.self), byte != 0 { text.append(byte) }
    return text
  }

  mutating func hstore() throws(EngineError) -> HstoreText {
    var pairs: [HstoreText.Pair] = []
    for _ in 0..<(try count(for: "hstore")) {
      guard let key = try sizedText() else {
        throw .sql(.nullValueNotAllowed, "null value not allowed for hstore key")
      }
      pairs.append(HstoreText.Pair(key: key, value: try sizedText()))
    }
    return HstoreText(pairs)
  }

  mutating func textVector() throws(EngineError) -> TextVector {
    var words: [TextVector.Word] = []
    for _ in 0..<(try count(for: "tsvector")) {
      var word = TextVector.Word(lexeme: try terminatedText(), positions: [])
      for _ in 0..<(try integer(UInt16.self)) {
        let packed = Int(try integer(UInt16.self))
        word.positions.append(TextVector.Position(number: packed & 0x3FFF, weight: packed >> 14))
      }
      guard !word.lexeme.isEmpty, word.positions.allSatisfy({ $0.number > 0 }) else {
        throw Self.invalid("tsvector")
      }
      words.append(word)
    }
    return TextVector(words)
  }

  private enum QueryItem {
    case word(TextQuery.Word)
    case operation(code: UInt8, distance: Int)
  }

  private mutating func queryItem() throws(EngineError) -> QueryItem {
    let (kind, code) = (try integer(UInt8.self), try integer(UInt8.self))
    if kind == 2, (1...4).contains(code) {
      let distance = code == 4 ? Int(try integer(UInt16.self)) : 0
      guard distance <= TextQuery.distanceMax else { throw Self.invalid("tsquery") }
      return .operation(code: code, distance: distance)
    }
    let isPrefix = try integer(UInt8.self) != 0
    let lexeme = try terminatedText()
    guard kind == 1, code < 16, !lexeme.isEmpty else { throw Self.invalid("tsquery") }
    return .word(TextQuery.Word(lexeme: lexeme, isPrefix: isPrefix, weights: Int(code)))
  }

  mutating func textQuery() throws(EngineError) -> TextQuery {
    var items: [QueryItem] = []
    for _ in 0..<(try count(for: "tsquery")) { items.append(try queryItem()) }
    var operands: [(node: TextQuery.Node, depth: Int)] = []
    for item in items.reversed() {
      switch item {
      case .word(let word): operands.append((.word(word), 1))
      case .operation(let code, let distance):
        guard let right = operands.popLast(), let left = code == 1 ? right : operands.popLast()
        else { throw Self.invalid("tsquery") }
        let depth = max(left.depth, right.depth) + 1
        guard depth <= TextQuery.depthMax else { throw TextQuery.tooLarge }
        let node: TextQuery.Node =
          switch code {
          case 1: .not(right.node)
          case 2: .and(left.node, right.node)
          case 3: .or(left.node, right.node)
          default: .phrase(left.node, right.node, distance: distance)
          }
        operands.append((node, depth))
      }
    }
    guard operands.count <= 1 else { throw Self.invalid("tsquery") }
    return TextQuery(operands.first?.node)
  }

  mutating func snapshot() throws(EngineError) -> SnapshotText {
    let count = try count(for: "pg_snapshot")
    let (xmin, xmax) = (try integer(UInt64.self), try integer(UInt64.self))
    var running: [UInt64] = []
    for _ in 0..<count { running.append(try integer()) }
    guard let snapshot = SnapshotText(xmin: xmin, xmax: xmax, running: running) else {
      throw Self.invalid("pg_snapshot")
    }
    return snapshot
  }
}
