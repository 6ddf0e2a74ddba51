import Core

/// A collection in a script: a list, a set, or a view of a map.
///
/// Invariants:
/// 1. A set has no two equal elements.
/// 2. ``values`` is in Java's order of iteration, which a script stores when it assigns a set to a
///    field.
final class ScriptList {
  enum Kind {
    case list
    /// Ordered by Java's hash bucket, then by insertion.
    case hashSet
    case linkedSet
    case treeSet
    /// Views of a map: removing an element removes the map's entry.
    case keys, values, entries
    /// Other objects that hold values. An entry has a key and a value, and an iterator has a
    /// collection, an index, and whether it can remove an element.
    case stream, optional, entry, iterator
  }

  var values: [ScriptValue] {
    didSet {
      version &+= 1
      if window != nil { writeThrough() }
    }
  }
  private var version = 0
  /// For a `subList`, the range that it shows of a list, and that list's version at the last read.
  private var window: (list: ScriptList, range: Range<Int>, version: Int)?
  let kind: Kind
  /// The map that this collection is a view of.
  var backingMap: ScriptMap?
  /// The declared type of the elements of an array, or of a stream of numbers.
  var elementType: String?
  private var bucketCount = 16

  init(_ values: [ScriptValue] = []) { (kind, self.values) = (.list, values) }

  /// - Parameter kind: any kind except a set.
  init(_ kind: Kind, values: [ScriptValue]) { (self.kind, self.values) = (kind, values) }

  /// - Parameter expectedCount: the size of a collection that is about to be copied.
  init(_ kind: Kind, expectedCount: Int = 0) {
    values = []
    self.kind = kind
    while bucketCount < expectedCount * 4 / 3 + 1 { bucketCount *= 2 }
  }

  init(_ kind: Kind, of map: ScriptMap) {
    values = []
    self.kind = kind
    backingMap = map
    update()
  }

  /// A `subList`. Changes to it also change the list.
  init(_ range: Range<Int>, of list: ScriptList) {
    (kind, values) = (.list, Array(list.values[range]))
    let (root, start) = (list.window?.list ?? list, list.window?.range.lowerBound ?? 0)
    window = (root, start + range.lowerBound..<start + range.upperBound, root.version)
  }

  private func writeThrough() {
    guard let (list, old, _) = window else { return }
    let range = old.clamped(to: list.values.indices)
    list.values.replaceSubrange(range, with: values)
    window = (list, range.lowerBound..<range.lowerBound + values.count, list.version)
  }

  /// Separates a `subList` from its list, and returns that list.
  func detach() -> ScriptList? { window.take()?.list }

  deinit {
    guard backingMap != nil || window != nil || values.contains(where: \.isContainer) else {
      return
    }
    var release = ScriptRelease()
    release.take(from: self)
    release.run()
  }

  var isCollection: Bool {
    kind != .stream && kind != .optional && kind != .entry && kind != .iterator
  }
  var isSet: Bool { kind != .list && kind != .values && isCollection }

  /// Synchronizes a view with the current contents of its map or list.
  func update() {
    if let (list, range, version) = window, version != list.version {
      window = nil
      values = Array(list.values[range.clamped(to: list.values.indices)])
      window = (list, range, list.version)
    }
    guard let backingMap, kind != .entry else { return }
    values = backingMap.entries.map { name, value in
      guard kind == .entries else { return kind == .keys ? ScriptMap.key(named: name) : value }
      let entry = ScriptList(.entry, values: [ScriptMap.key(named: name), value])
      entry.backingMap = backingMap
      return .list(entry)
    }
  }

  /// - Parameter poll: called before a comparison that may take long.
  func firstIndex(of value: ScriptValue, _ poll: () throws(SearchError) -> Void) throws(SearchError)
    -> Int?
  {
    var start = 0
    var end = values.count
    if kind == .hashSet, !value.isContainer {
      let bucket = bucket(of: value)
      start = values.partitionPoint { self.bucket(of: $0) < bucket }
      end = values.partitionPoint { self.bucket(of: $0) <= bucket }
    }
    for index in start..<end {
      if value.isContainer || index & 0x3FF == 0x3FF { try poll() }
      if values[index].equals(value) { return index }
    }
    return nil
  }

  /// - Returns: false if a set has the value already.
  @discardableResult
  func add(_ value: ScriptValue, _ poll: () throws(SearchError) -> Void) throws(SearchError) -> Bool
  {
    switch kind {
    case .keys, .values, .entries, .stream, .optional, .entry, .iterator:
      throw .illegalArgument("cannot add to a view of a map")
    case .list: values.append(value)
    case .treeSet:
      guard Self.precedes(value, values.first ?? value) != nil else {
        throw .illegalArgument("a TreeSet holds either strings, numbers or dates")
      }
      let index = values.partitionPoint { Self.precedes($0, value) == true }
      guard index == values.count || Self.precedes(value, values[index]) == true else {
        return false
      }
      values.insert(value, at: index)
    case .linkedSet:
      guard try firstIndex(of: value, poll) == nil else { return false }
      values.append(value)
    case .hashSet:
      guard try firstIndex(of: value, poll) == nil else { return false }
      let bucket = bucket(of: value)
      values.insert(value, at: values.partitionPoint { self.bucket(of: $0) <= bucket })
      guard values.count > bucketCount / 4 * 3 else { return true }
      bucketCount *= 2
      values =
        values.filter { self.bucket(of: $0) < bucketCount / 2 }
        + values.filter { self.bucket(of: $0) >= bucketCount / 2 }
    }
    return true
  }

  func remove(at index: Int) {
    values.remove(at: index)
    backingMap?.entries.remove(at: index)
  }

  /// - Returns: nil for values that have no common order.
  private static func precedes(_ a: ScriptValue, _ b: ScriptValue) -> Bool? {
    ScriptValue.compare(a, b).map { $0 < 0 }
  }

  private func bucket(of value: ScriptValue) -> Int { value.bucket(among: bucketCount) }
}
