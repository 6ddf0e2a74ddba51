import EngineAPI

/// A predicate over an encoded document.
typealias DocumentTest = (_ document: UnsafeRawPointer) throws(EngineError) -> Bool
/// A predicate over a value, which is nil for a missing field.
typealias ValueTest = (_ value: BSONView?) throws(EngineError) -> Bool

/// A dotted path in a filter, with implicit array traversal.
///
///     {a: [{b: 1}, {b: [2, 3]}]}   a.b  ─►  1, 2, 3, [2, 3]
///
/// A numeric component matches an array index as well as a field name. If the path is missing
/// outside any array, the predicate is called once with nil.
///
/// **Source:** MongoDB 7.0, db/matcher/path.cpp.
final class MatchPath {
  let text: String
  let names: [FieldName]
  private let numbers: [Int?]
  /// Whether a leaf array is traversed: the predicate sees each element, then the whole array.
  private let traversesLeafArray: Bool
  /// Receives the index of the matching array element; nil if the caller does not need it.
  private let details: MatchDetails?

  init(_ text: String, traversesLeafArray: Bool = true, details: MatchDetails? = nil) {
    self.text = text
    self.traversesLeafArray = traversesLeafArray
    self.details = details
    let parts = text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    names = parts.map { FieldName($0) }
    numbers = parts.map(FieldPath.position)
  }

  /// Whether any value at the path satisfies the predicate.
  @inline(__always)
  func any(in document: UnsafeRawPointer, _ test: ValueTest) throws(EngineError) -> Bool {
    guard names.count == 1 else { return try any(in: document, 0, test) }
    let view = names[0].find(in: document)
    guard let view, view.type == .array, traversesLeafArray else { return try test(view) }
    return try any(of: view, 1, test)
  }

  private func any(in document: UnsafeRawPointer, _ first: Int, _ test: ValueTest)
    throws(EngineError) -> Bool
  {
    var document = document
    for index in first..<names.count {
      guard let view = names[index].find(in: document) else { return try test(nil) }
      if index == names.count - 1 {
        return view.type == .array && traversesLeafArray
          ? try any(of: view, names.count, test) : try test(view)
      }
      switch view.type {
      case .document: document = view.start
      case .array: return try any(of: view, index + 1, test)
      default: return try test(nil)
      }
    }
    return try test(nil)
  }

  /// - Parameter next: the index of the path component to look up in each element, or `names.count`
  ///   to test the elements themselves.
  private func any(of array: BSONView, _ next: Int, _ test: ValueTest) throws(EngineError) -> Bool {
    var elements = array.elements
    var index = 0
    while let element = elements.next() {
      if try any(at: element.view, index, next, test) {
        // The outermost array returns last, so its index wins. An element that the path selects by
        // position is not recorded.
        if let details, next == names.count || numbers[next] != index {
          details.elementIndex = index
        }
        return true
      }
      index += 1
    }
    return next == names.count ? try test(array) : false
  }

  private func any(at element: BSONView, _ index: Int, _ next: Int, _ test: ValueTest)
    throws(EngineError) -> Bool
  {
    if next == names.count { return try test(element) }
    if element.type == .document, try any(in: element.start, next, test) { return true }
    guard numbers[next] == index else { return false }
    // An element selected by position is tested as a whole, even if it is an array.
    if next == names.count - 1 { return try test(element) }
    switch element.type {
    case .document: return try any(in: element.start, next + 1, test)
    case .array: return try any(of: element, next + 1, test)
    default: return false
    }
  }
}

/// Details recorded during a match, for the positional `$` operator in updates and projections.
final class MatchDetails {
  /// The index, in the outermost array, of the element that satisfied the last predicate.
  var elementIndex: Int?
}
