import EngineAPI

/// The query parameters that sort, page and trim the result of a `GET`. As in RabbitMQ, unknown
/// parameters are ignored, and `name` filters only together with `page`.
struct ManagementListing {
  private static let pagedCollections = [
    "queues", "exchanges", "connections", "channels", "vhosts", "users",
  ]
  private static let sampleParameters = ["lengths_age", "msg_rates_age", "data_rates_age"]

  private let query: [String: String]
  private var page: (number: Int, size: Int)?

  init(_ query: [String: String], path: [String]) throws(EngineError) {
    self.query = query
    if let name = Self.sampleParameters.first(where: { query[$0] != nil }) {
      throw .usage("Loupe does not support \(name), because it keeps no samples")
    }
    guard let text = query["page"], path.count <= 3, Self.pagedCollections.contains(path[1]) else {
      return
    }
    guard let number = Int(text), let size = Int(query["page_size"] ?? "100"), number > 0,
      1...500 ~= size
    else { throw .usage("Pagination parameters are invalid") }
    page = (number, size)
  }

  func apply(to result: JSON) throws(EngineError) -> JSON {
    let columns = query["columns"]?.split(separator: ",").map(Self.keyPath)
    func trimmed(_ json: JSON) -> JSON { columns.map { Self.select($0, of: json) } ?? json }
    guard case .array(let all) = result else { return trimmed(result) }
    guard let (number, size) = page else { return .array(sorted(all).map(trimmed)) }
    let matching = sorted(try filtered(all))
    let pageCount = (matching.count + size - 1) / size
    guard number <= max(pageCount, 1) else {
      throw EngineError(
        "page_out_of_range", .usage,
        "Page out of range, page: \(number) page size: \(size), len: \(matching.count)")
    }
    let items = matching.dropFirst((number - 1) * size).prefix(size).map(trimmed)
    return [
      "filtered_count": .int(matching.count), "item_count": .int(items.count),
      "items": .array(items), "page": .int(number), "page_count": .int(pageCount),
      "page_size": .int(size), "total_count": .int(all.count),
    ]
  }

  private static func keyPath(_ text: Substring) -> ArraySlice<String> {
    text.split(separator: ".").map(String.init)[...]
  }

  private func filtered(_ items: [JSON]) throws(EngineError) -> [JSON] {
    guard let name = query["name"], !name.isEmpty else { return items }
    let literal = name.unicodeScalars.map { "\\x{\(String($0.value, radix: 16))}" }.joined()
    let pattern = try NamePattern("(?i)" + (query["use_regex"] == "true" ? name : literal))
    var matching: [JSON] = []
    for item in items where try pattern.matches(item["name"]?.stringValue ?? "") {
      matching.append(item)
    }
    return matching
  }

  /// Items arrive sorted by virtual host and name, which also breaks ties.
  private func sorted(_ items: [JSON]) -> [JSON] {
    var items = items
    if let path = query["sort"].map({ Self.keyPath($0[...]) }) {
      let keyed = items.map { item in
        (key: Self.sortKey(path.reduce(item) { $0[$1] ?? .null }), item: item)
      }
      items = keyed.sorted { $0.key < $1.key }.map(\.item)
    }
    return query["sort_reverse"] == "true" ? items.reversed() : items
  }

  /// Numbers sort before all other values, and a missing value counts as 0.
  private static func sortKey(_ value: JSON) -> (Double, String) {
    switch value {
    case .null: (0, "")
    case .number(let digits): (Double(digits) ?? 0, "")
    default: (.infinity, value.stringValue ?? value.serialized())
    }
  }

  private static func select(_ columns: [ArraySlice<String>], of json: JSON) -> JSON {
    if columns.contains(where: \.isEmpty) { return json }
    if case .array(let elements) = json { return .array(elements.map { select(columns, of: $0) }) }
    guard case .object(let members) = json else { return json }
    return .object(
      members.compactMap { member in
        let inner = columns.filter { $0.first == member.name }.map { $0.dropFirst() }
        return inner.isEmpty ? nil : JSON.Member(member.name, select(inner, of: member.value))
      })
  }
}
