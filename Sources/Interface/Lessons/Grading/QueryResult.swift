import EngineAPI
import Rendering
import Workbench

/// The values that a query has returned, in one form for all families: a document's fields are its
/// columns, and a single value is a row.
struct QueryResult {
  typealias Cell = ResultCell
  typealias Row = [Cell]

  /// The search for an order of columns ends after this many tries.
  private static let orderCountMax = 720

  /// Empty if the rows are lines of text or single values.
  private(set) var names: [String] = []
  private(set) var rows: [Row] = []

  var columnCount: Int { rows.first?.count ?? names.count }

  init(lines: [String]) {
    rows = lines.map { line in
      let words = line.trimmingSuffix { $0 == "," }.split(separator: " ")
      let isIndex = { (word: Substring) in word.hasSuffix(")") && Int(word.dropLast()) != nil }
      return [Cell(words.drop(while: isIndex).map { Cell(String($0)).text }.joined(separator: " "))]
    }
  }

  /// Nil for an outcome that is only text, such as a plan.
  init?(_ outcome: Outcome, _ support: GradingSupport) throws(EngineError) {
    switch outcome {
    case .rows(let source):
      self.init(lines: [])
      names = source.columns.map(\.name)
      while let batch = try source.nextBatch() {
        for row in 0..<batch.rowCount {
          let cells = names.indices.map { batch.cell(row: row, column: $0) }
          rows.append(cells.map { $0.map { Cell(String(decoding: $0, as: UTF8.self)) } ?? .null })
        }
      }
    case .documents(let source):
      var all: [Value] = []
      while let batch = try source.nextBatch() { all += batch }
      self.init(items: all.map(Self.json))
    case .value(let value): self.init(Self.json(of: value))
    case .json(let json): self.init(json)
    case .reply(let reply): self.init(Self.json(of: reply))
    case .response(let response):
      guard let body = try? JSON(parsing: response.body) else { return nil }
      self.init(items: support.rows(body))
    default: return nil
    }
  }

  private init(_ json: JSON) {
    if case .array(let items) = json { self.init(items: items) } else { self.init(items: [json]) }
  }

  private init(items: [JSON]) {
    let members = items.compactMap { if case .object(let own) = $0 { own } else { nil } }
    guard members.count == items.count else {
      rows = items.map { [Cell($0)] }
      return
    }
    var seen: Set<String> = []
    names = members.joined().map(\.name).filter { seen.insert($0).inserted }
    // A group of all documents has no key.
    if items.count == 1, names.count > 1, items[0]["_id"] == .null {
      names.removeAll { $0 == "_id" }
    }
    rows = items.map { [names] item in names.map { Cell(item[$0] ?? .null) } }
  }

  private static func json(of value: Value) -> JSON {
    switch value {
    case .null: .null
    case .boolean(let flag): .bool(flag)
    case .int32(let number): .int(number)
    case .int64(let number): .int(number)
    case .double(let number): .number("\(number)")
    case .decimal(let text): .number(text)
    case .text(let text): .string(text)
    case .array(let items): .array(items.map(json))
    case .document(let fields): .object(fields.map { .init($0.name, json(of: $0.value)) })
    case .encoded(let encoded): json(of: encoded.document.decoded)
    default: .string(ExtendedJSON.relaxed(ExtendedJSON.canonical(value)).serialized())
    }
  }

  private static func json(of reply: Reply) -> JSON {
    switch reply {
    case .status(let text), .error(let text), .double(let text), .big(let text): .string(text)
    case .integer(let number): .int(number)
    case .boolean(let flag): .bool(flag)
    case .bulk(let bytes), .verbatim(_, let bytes): .string(String(decoding: bytes, as: UTF8.self))
    case .null, .nullArray, .nothing: .null
    case .array(let items), .map(let items), .push(let items), .set(let items):
      .array(items.map(json))
    }
  }

  var ignoringOrderOfLists: QueryResult {
    var result = self
    result.rows = rows.map { $0.map(\.ignoringOrder) }
    return result
  }

  // MARK: - Columns

  func column(_ index: Int) -> [Cell] { rows.map { $0[index] } }

  /// The same rows, with the columns in the order in which they resemble another result's most.
  func aligned(to other: QueryResult) -> QueryResult {
    // With the same names in the same order, swapped values are a mistake.
    guard columnCount > 1, columnCount == other.columnCount,
      names != other.names || Set(names).count < names.count
    else { return self }
    let indexes = Array(0..<columnCount)
    // For each of the other's columns, how many values each of these lacks.
    let distances = indexes.map { theirs in
      indexes.map { other.column(theirs).surplus(over: column($0)).count }
    }
    // Columns with the same values in the same order settle it.
    var same: [Int] = []
    for theirs in indexes.map(other.column) {
      same += indexes.filter { !same.contains($0) && column($0) == theirs }.prefix(1)
    }
    if same.count == columnCount { return reordered(same) }
    var triedCount = 0
    func exact(after order: [Int]) -> QueryResult? {
      guard order.count < columnCount else {
        triedCount += 1
        let result = reordered(order)
        return other.rows.surplus(over: result.rows).isEmpty ? result : nil
      }
      for index in indexes where distances[order.count][index] == 0 && !order.contains(index) {
        guard triedCount < Self.orderCountMax else { return nil }
        if let found = exact(after: order + [index]) { return found }
        triedCount += 1
      }
      return nil
    }
    if let found = exact(after: []) { return found }
    var order = [Int?](repeating: nil, count: columnCount)
    let pairs = indexes.flatMap { theirs in indexes.map { (theirs: theirs, own: $0) } }
    func rank(_ pair: (theirs: Int, own: Int)) -> (Int, Int) {
      (distances[pair.theirs][pair.own], abs(pair.theirs - pair.own))
    }
    for (theirs, own) in pairs.sorted(by: { rank($0) < rank($1) })
    where order[theirs] == nil && !order.contains(own) {
      order[theirs] = own
    }
    return reordered(order.compactMap(\.self))
  }

  private func reordered(_ order: [Int]) -> QueryResult {
    var result = self
    result.names = order.map { names[$0] }
    result.rows = rows.map { row in order.map { row[$0] } }
    return result
  }
}

extension Array where Element: Hashable {
  /// The elements that remain when each of the others takes one away.
  func surplus(over others: [Element]) -> [Element] {
    var counts = Dictionary(others.map { ($0, 1) }, uniquingKeysWith: +)
    return filter { element in
      counts[element, default: 0] -= 1
      return counts[element, default: 0] < 0
    }
  }
}

extension QueryResult.Row {
  var text: String { map(\.text).joined(separator: " | ") }
}
