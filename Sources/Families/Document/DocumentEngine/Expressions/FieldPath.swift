import EngineAPI

/// A field path in an expression, such as `a.b`. Through an array, it yields the values from all
/// the array's documents.
///
///     {a: [{b: 1}, {b: 2}, 3]}   $a.b  ─►  [1, 2]
///
/// Numeric components are treated as field names, never as array indexes.
///
/// **Source:** MongoDB 7.0, expression.cpp, ExpressionFieldPath.
final class FieldPath {
  let text: String
  let names: [FieldName]

  /// Returns the array index that a path component denotes, if any. `01` is only a field name.
  static func position(_ component: String) -> Int? {
    Int(component).flatMap { $0 >= 0 && String($0) == component ? $0 : nil }
  }

  /// The fields of a DBRef, and the field that `showRecordId` adds.
  private static let reservedNames: [Substring] = ["$ref", "$id", "$db", "$recordId"]

  /// - Throws: if `text` is not a valid field path.
  init(_ text: String) throws(EngineError) {
    self.text = text
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    if text.isEmpty { throw .server(40352, "FieldPath cannot be constructed with empty string") }
    if text.hasSuffix(".") { throw .server(40353, "FieldPath must not end with a '.'.") }
    for part in parts {
      if part.isEmpty { throw .server(15998, "FieldPath field names may not be empty strings.") }
      if part.hasPrefix("$"), !Self.reservedNames.contains(part) {
        throw .server(
          16410,
          "FieldPath field names may not start with '$'. Consider using $getField or"
            + " $setField.")
      }
      if part.utf8.contains(0) {
        throw .server(16411, "FieldPath field names may not contain '\\0'.")
      }
    }
    guard parts.count <= BSONChecker.depthMax else {
      throw .server(.overflow, "FieldPath is too long")
    }
    names = parts.map { FieldName(String($0)) }
  }

  /// Returns the encoded value at the path. `isExact` is false if the path passes through an array.
  @inline(__always)
  func view(in document: UnsafeRawPointer) -> (view: BSONView?, isExact: Bool) {
    var document = document
    var index = 0
    while let view = names[index].find(in: document) {
      index += 1
      if index == names.count { return (view, true) }
      guard view.type == .document else { return (nil, view.type != .array) }
      document = view.start
    }
    return (nil, true)
  }

  func value(in document: UnsafeRawPointer) -> BSONValue? {
    let (view, isExact) = view(in: document)
    return isExact ? view?.value : value(in: document, 0)
  }

  private func value(in document: UnsafeRawPointer, _ index: Int) -> BSONValue? {
    guard let view = names[index].find(in: document) else { return nil }
    return value(below: view, index + 1)
  }

  /// - Parameter next: the index of the next path component to resolve in `view`.
  private func value(below view: BSONView, _ next: Int) -> BSONValue? {
    if next == names.count { return view.value }
    switch view.type {
    case .document: return value(in: view.start, next)
    case .array:
      var values: [BSONValue] = []
      var elements = view.elements
      while let element = elements.next() {
        guard element.view.type == .document else { continue }
        if let value = value(in: element.view.start, next) { values.append(value) }
      }
      return .array(values)
    default: return nil
    }
  }

  /// Resolves the path in a decoded value.
  func value(in value: BSONValue?) -> BSONValue? {
    switch value {
    case .document(let document): return document.withView { self.value(in: $0.start, 0) }
    case .array(let elements):
      return .array(
        elements.compactMap { element in
          if case .document = element { self.value(in: element) } else { nil }
        })
    default: return nil
    }
  }
}

extension FieldPath {
  /// Visits the values that `distinct`, `$lookup` and `$graphLookup` read at this path.
  ///
  ///     {a: [{b: 1}, {b: [2, [3]]}]}   a.b  ─►  1, 2, [3]      a.1.b  ─►  2, [3]
  ///
  /// Unlike in an expression, a number selects an array element, and a final array is unwound.
  func visitElements(
    in document: UnsafeRawPointer, _ visit: (BSONView) throws(EngineError) -> Void
  ) throws(EngineError) {
    func descend(_ view: BSONView, _ next: Int) throws(EngineError) {
      if next < names.count,
        view.type == .document || view.type == .array && Self.position(names[next].text) != nil
      {
        if let inner = names[next].find(in: view.start) { try descend(inner, next + 1) }
      } else if view.type == .array {
        var elements = view.elements
        while let element = elements.next() {
          if next == names.count {
            try visit(element.view)
          } else if element.view.type == .document {
            try descend(element.view, next)
          }
        }
      } else if next == names.count {
        try visit(view)
      }
    }
    try descend(BSONView(.document, document), 0)
  }
}
