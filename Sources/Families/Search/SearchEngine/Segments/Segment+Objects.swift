import EngineAPI

/// Navigation among nested objects. Each one precedes its parent in the segment:
///
///     {"c": [{"r": [{}, {}]}, {"r": [{}]}]}  ─►  c.r 0 · c.r 1 · c 0 · c.r 2 · c 1 · the document
extension Segment {
  /// Returns a document's nested objects, followed by the document itself.
  func objects(of document: UInt32) -> [UInt32] {
    var first = document
    while first > 0, roots[Int(first) - 1] == document { first -= 1 }
    return Array(first...document)
  }

  /// The objects at a path inside a document or another object.
  func objects(of parent: UInt32, at path: String) -> [UInt32] {
    let (root, own) = (roots[Int(parent)], nested[parent]?.path)
    var found: [UInt32] = []
    for object in (0..<parent).reversed() {
      guard roots[Int(object)] == root, let other = nested[object]?.path,
        own.map({ other.hasPrefix($0 + ".") }) ?? true
      else { break }
      if other == path { found.append(object) }
    }
    return found.reversed()
  }

  /// Returns the enclosing object at `path`, or the root document.
  /// - Parameter path: nil for the root document.
  /// - Returns: nil if no object at that path encloses `object`.
  func parent(of object: UInt32, in path: String?) -> UInt32? {
    let root = roots[Int(object)]
    guard let path else { return root }
    guard let own = nested[object]?.path, own.hasPrefix(path + ".") else { return nil }
    return (object..<root).first { nested[$0]?.path == path }
  }

  /// Returns an object's `_nested` identity, from the outermost array inward: `{"field": "c",
  /// "offset": 0, "_nested": {"field": "r", "offset": 1}}`
  /// - Parameter inner: the identity of a child object, appended as `_nested`.
  func nestedIdentity(of object: UInt32, inner: JSON? = nil) -> JSON {
    guard let own = nested[object]?.path else { return .null }
    let root = roots[Int(object)]
    let parent = (object..<root).first { candidate in
      nested[candidate].map { own.hasPrefix($0.path + ".") } ?? false
    }
    let around = parent.flatMap { nested[$0]?.path }
    var offset = 0
    var sibling = object
    while sibling > 0, roots[Int(sibling) - 1] == root, nested[sibling - 1]?.path != around {
      sibling -= 1
      if nested[sibling]?.path == own { offset += 1 }
    }
    let name = own.dropFirst(around.map { $0.count + 1 } ?? 0)
    var address: JSON = ["field": .string(String(name)), "offset": .int(offset)]
    if let inner { address.set("_nested", inner) }
    return parent.map { self.nestedIdentity(of: $0, inner: address) } ?? address
  }
}
