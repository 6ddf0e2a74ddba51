import EngineAPI

/// Asks something of an encoded document.
typealias DocumentTest = (_ document: UnsafeRawPointer) throws(EngineError) -> Bool
/// Asks something of a value; nil where there is none.
typealias ValueTest = (_ value: BSONView?) throws(EngineError) -> Bool

/// A dotted path in a query: it goes through arrays by itself.
///
///     {a: [{b: 1}, {b: [2, 3]}]}   a.b  ─►  1, 2, 3, [2, 3]
///
/// A number in it names an element as well as a field. Where the path leads to no value outside of
/// arrays, the test is asked about nil, once.
///
/// **Source:** MongoDB 7.0, db/matcher/path.cpp.
final class MatchPath {
  let text: String
  let names: [FieldName]
  private let numbers: [Int?]
  /// An array at the end is looked into; the test sees its elements, then the whole.
  private let looksIntoLast: Bool
  /// Is told which element of an array it was; nil if nobody asks.
  private let details: MatchDetails?

  init(_ text: String, looksIntoLast: Bool = true, details: MatchDetails? = nil) {
    self.text = text
    self.looksIntoLast = looksIntoLast
    self.details = details
    let parts = text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    names = parts.map { FieldName($0) }
    numbers = parts.map(FieldPath.position)
  }

  /// Whether any value at the path passes a test.
  @inline(__always)
  func any(in document: UnsafeRawPointer, _ test: ValueTest) throws(EngineError) -> Bool {
    guard names.count == 1 else { return try any(in: document, 0, test) }
    let view = names[0].find(in: document)
    guard let view, view.type == .array, looksIntoLast else { return try test(view) }
    return try any(of: view, 1, test)
  }

  private func any(in document: UnsafeRawPointer, _ first: Int, _ test: ValueTest)
    throws(EngineError) -> Bool
  {
    var document = document
    for index in first..<names.count {
      guard let view = names[index].find(in: document) else { return try test(nil) }
      if index == names.count - 1 {
        return view.type == .array && looksIntoLast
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

  /// - Parameter next: the name that is looked for in the array's elements; behind the last for the
  ///   elements themselves.
  private func any(of array: BSONView, _ next: Int, _ test: ValueTest) throws(EngineError) -> Bool {
    var elements = array.elements
    var index = 0
    while let element = elements.next() {
      if try any(at: element.view, index, next, test) {
        // The outermost array counts: it is left last.
        // An element that the path names by its position does not count.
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
    // An element that is named by its position is tested as a whole, also if it is an array.
    if next == names.count - 1 { return try test(element) }
    switch element.type {
    case .document: return try any(in: element.start, next + 1, test)
    case .array: return try any(of: element, next + 1, test)
    default: return false
    }
  }
}

/// What a filter found out while it matched, for `$` in updates and projections.
final class MatchDetails {
  /// The element of the outermost array that made the last test pass.
  var elementIndex: Int?
}
