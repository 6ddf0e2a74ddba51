import EngineAPI

/// Generates the keys of a wildcard index, `{"$**": 1}`. Each value below the root gets a key that
/// starts with its path.
///
/// **Source:** MongoDB 7.0, wildcard_key_generator.cpp. Arrays are traversed, and array positions
/// are not part of the path. An embedded document gets a key only if it is empty.
final class WildcardKeys: SpecialKeys {
  private let rootPath: String
  private let projection: [(path: String, isIncluded: Bool)]
  private let collation: Collation?
  private var encoder = KeyEncoder()

  init(_ definition: IndexDefinition) {
    rootPath = definition.fields.first { $0.kind == .wildcard }?.path ?? ""
    collation = definition.collation
    projection = (definition.document["wildcardProjection"]?.document ?? [:]).map {
      ($0.name, $0.value.isTrue)
    }
  }

  func make(_ document: UnsafeRawPointer, into list: inout KeyList) throws(EngineError) {
    add(BSONView(.document, document), "", &list, isInArray: false)
  }

  func check(_: UnsafeRawPointer) {}

  private static func path(_ path: String, isWithin root: String) -> Bool {
    root.isEmpty || path == root || path.hasPrefix(root + ".")
  }

  /// Whether the values at `path` are indexed.
  func isIndexed(_ path: String) -> Bool {
    guard rootPath.isEmpty else { return Self.path(path, isWithin: rootPath) }
    guard let first = projection.first(where: { $0.path != "_id" }) else { return path != "_id" }
    let isNamed = projection.contains { path == $0.path || path.hasPrefix($0.path + ".") }
    return first.isIncluded == isNamed
  }

  private func add(_ view: BSONView, _ path: String, _ list: inout KeyList, isInArray: Bool) {
    guard Self.path(path, isWithin: rootPath) || Self.path(rootPath, isWithin: path) else { return }
    switch view.type {
    case .document where !BSONDocument(copying: view.start).isEmpty:
      var elements = view.elements
      while let element = elements.next() {
        add(
          element.view, path.isEmpty ? element.name : path + "." + element.name, &list,
          isInArray: isInArray)
      }
    case .array where !isInArray:
      list.noteArray(inField: 0, depth: 0)
      var elements = view.elements
      var isEmpty = true
      while let element = elements.next() {
        isEmpty = false
        add(element.view, path, &list, isInArray: element.view.type == .array)
      }
      if isEmpty { put(BSONView(.undefined, view.start), path, &list) }
    default: put(view, path, &list)
    }
  }

  private func put(_ view: BSONView, _ path: String, _ list: inout KeyList) {
    guard isIndexed(path) else { return }
    encoder.clear()
    encoder.collation = nil
    encoder.append(.string(path))
    encoder.collation = collation
    encoder.append(view)
    list.append(new: encoder.bytes, kinds: KeyDecoder.lost)
  }
}
