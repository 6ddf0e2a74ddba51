import EngineAPI

/// Rejects parallel arrays in a compound index whose paths contain array positions.
///
/// The index `{t: 1, "l.0.x": 1}` reads only one element of `l`, so ``IndexKeys`` could index a
/// document in which both `t` and `l` are arrays. MongoDB rejects that document. The check is
/// separate from key generation because earlier releases stored such documents.
///
/// **Source:** MongoDB 7.0, btree_key_generator.cpp.
struct ParallelArrayCheck {
  /// A value on an indexed path, and the names that lead to it.
  private struct Cursor {
    let names: [FieldName]
    var view: BSONView
    var depth: Int

    var path: String { names.prefix(depth).map(\.text).joined(separator: ".") }

    /// The first array at or below this value; nil if the path ends without one.
    var nextArray: Cursor? {
      var cursor = self
      while cursor.view.type == .document, cursor.depth < names.count {
        guard let inner = names[cursor.depth].find(in: cursor.view.start) else { return nil }
        (cursor.view, cursor.depth) = (inner, cursor.depth + 1)
      }
      return cursor.view.type == .array ? cursor : nil
    }
  }

  private let paths: [[FieldName]]

  /// Returns nil if the index needs no check.
  init?(_ fields: [IndexDefinition.Field]) {
    guard fields.count > 1, fields.contains(where: \.hasPositionalComponent) else { return nil }
    paths = fields.map(\.names)
  }

  static func error(_ first: String, _ second: String) -> EngineError {
    .server(.cannotIndexParallelArrays, "cannot index parallel arrays [\(first)] [\(second)]")
  }

  func check(_ document: UnsafeRawPointer) throws(EngineError) {
    try check(paths.map { Cursor(names: $0, view: BSONView(.document, document), depth: 0) })
  }

  /// All paths that reach an array must reach the same one, and likewise inside each element.
  private func check(_ cursors: [Cursor]) throws(EngineError) {
    let arrays = cursors.compactMap(\.nextArray)
    guard arrays.count > 1, let shared = arrays.first else { return }
    if let other = arrays.first(where: { $0.view.start != shared.view.start }) {
      throw Self.error(other.path, shared.path)
    }
    var (positioned, expanding) = ([Cursor](), [Cursor]())
    for cursor in arrays where cursor.depth < cursor.names.count {
      if let element = cursor.names[cursor.depth].find(in: shared.view.start) {
        positioned.append(Cursor(names: cursor.names, view: element, depth: cursor.depth + 1))
      } else {
        expanding.append(cursor)
      }
    }
    try check(positioned)
    var elements = shared.view.elements
    while !expanding.isEmpty, let element = elements.next()?.view {
      guard element.type == .document else { continue }
      try check(
        positioned + expanding.map { Cursor(names: $0.names, view: element, depth: $0.depth) })
    }
  }
}
