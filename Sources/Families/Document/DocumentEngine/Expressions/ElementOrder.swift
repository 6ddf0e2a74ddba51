import EngineAPI

/// The sort order for `$sortArray` and for `$push` with `$sort`, either by whole elements or by
/// fields.
struct ElementOrder: Sendable {
  private let fields: [(path: String, isDescending: Bool)]

  static let ascending = ElementOrder(fields: [("", false)])
  static let descending = ElementOrder(fields: [("", true)])

  private init(fields: [(path: String, isDescending: Bool)]) { self.fields = fields }

  init(_ value: BSONValue, _ name: String, code: Options.Code = .badValue) throws(EngineError) {
    func direction(_ value: BSONValue) throws(EngineError) -> Bool {
      guard let number = value.integer, number == 1 || number == -1 else {
        throw code.error("The \(name) element value must be either 1 or -1")
      }
      return number < 0
    }
    guard let document = value.document else {
      fields = [("", try direction(value))]
      return
    }
    guard !document.isEmpty else {
      throw code.error("The \(name) pattern is empty when it should be a set of fields.")
    }
    var fields: [(path: String, isDescending: Bool)] = []
    for (path, value) in document {
      guard (try? FieldPath(path)) != nil else {
        throw code.error("FieldPath '\(path)' is not a valid sort path")
      }
      fields.append((path, try direction(value)))
    }
    self.fields = fields
  }

  /// Returns the elements in sorted order. The sort is stable.
  func sorted(_ elements: [BSONValue], _ collation: Collation? = nil) -> [BSONValue] {
    let keyed = elements.enumerated().map { index, element in
      (index: index, element: element, keys: fields.map { Self.key(element, $0.path) })
    }
    return keyed.sorted { a, b in
      for (position, field) in fields.enumerated() {
        let order = ExpressionLibrary.compare(a.keys[position], b.keys[position], collation)
        if order != 0 { return (order < 0) != field.isDescending }
      }
      return a.index < b.index
    }.map(\.element)
  }

  /// Returns the value at a dotted path. A numeric component selects an array element.
  private static func key(_ element: BSONValue, _ path: String) -> BSONValue? {
    if path.isEmpty { return element }
    var found: BSONValue? = element
    for part in path.split(separator: ".") {
      if let elements = found?.array {
        found = Int(part).flatMap { elements.indices.contains($0) ? elements[$0] : nil }
      } else {
        found = found?.document?[String(part)]
      }
    }
    return found ?? .null
  }
}
