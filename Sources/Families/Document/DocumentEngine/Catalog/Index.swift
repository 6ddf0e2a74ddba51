/// An index: its definition and the tree of its keys.
struct Index {
  let definition: IndexDefinition
  var tree = KeyTree()
  /// The multikey state of each field: bit n is set if any document has had an array after n
  /// components of the field's path.
  var arrayDepths: [UInt64]
  /// The key generator. It is shared between copies because its only mutable state is scratch
  /// memory.
  let keys: IndexKeys

  init(_ definition: IndexDefinition, keys: IndexKeys) {
    self.definition = definition
    self.keys = keys
    arrayDepths = Array(repeating: 0, count: definition.fields.count)
  }

  var name: String { definition.name }

  /// Whether the index forbids two documents from having the same key.
  var isUnique: Bool { definition.isUnique || definition.isID }

  /// Whether a document may have several keys.
  var isMultikey: Bool { arrayDepths.contains { $0 != 0 } }

  func isMultikey(_ position: Int) -> Bool { arrayDepths[position] != 0 }

  /// Whether a key holds the complete value of the field at `position`.
  func storesValue(of position: Int) -> Bool {
    let field = definition.fields[position]
    return !isMultikey(position) && !field.hasPositionalComponent && field.kind != .hashed
  }

  /// The prefixes of a field's path that hold arrays.
  func arrayPaths(of position: Int) -> [String] {
    let names = definition.fields[position].names.map(\.text)
    return names.indices.filter { arrayDepths[position] >> ($0 + 1) & 1 == 1 }.map {
      names[...$0].joined(separator: ".")
    }
  }

  /// The depth of the innermost array that the paths of two fields share; nil if there is none.
  func sharedArrayDepth(_ first: Int, _ second: Int) -> Int? {
    let depths = arrayDepths[first] | arrayDepths[second]
    guard depths != 0 else { return nil }
    let common = zip(definition.fields[first].names, definition.fields[second].names)
      .prefix { $0.text == $1.text }.count { _ in true }
    return (0...min(common, 63)).last { depths >> $0 & 1 == 1 }
  }

  mutating func noteArrays(_ list: KeyList) {
    for (position, depths) in list.arrayDepths.enumerated() { arrayDepths[position] |= depths }
  }

  mutating func insert(_ list: KeyList, record: Int) {
    noteArrays(list)
    list.forEach { tree.insert(KeyEntry($0, kinds: $1, record: record)) }
  }

  mutating func remove(_ list: KeyList, record: Int) {
    list.forEach { key, _ in tree.remove(KeyEntry(key, record: record)) }
  }

  /// Returns another record that already has one of these keys in a unique index, or nil if there
  /// is no conflict.
  func conflict(_ list: KeyList, record: Int) -> Int? {
    guard isUnique || definition.preparesUnique else { return nil }
    var found: Int?
    list.forEach { key, _ in
      if found == nil, let other = tree.record(of: key), other != record { found = other }
    }
    return found
  }

  /// The memory used by the index keys.
  var sizeBytes: Int {
    func size(_ node: KeyNode) -> Int { node.children.reduce(node.sizeBytes) { $0 + size($1) } }
    return size(tree.root)
  }
}

/// The index keys of one document, stored contiguously.
struct KeyList {
  private(set) var bytes: [UInt8] = []
  private var ends: [Int] = []
  private var kinds: [UInt8] = []
  /// A set of the keys for deduplication, built once there are too many for a linear search.
  private var known: Set<[UInt8]> = []
  /// The same bitmaps as ``Index/arrayDepths``, up to the last field whose value came from an
  /// array.
  private(set) var arrayDepths: [UInt64] = []

  var count: Int { ends.count }
  var hasArrays: Bool { !arrayDepths.isEmpty }

  mutating func noteArray(inField position: Int, depth: Int) {
    while arrayDepths.count <= position { arrayDepths.append(0) }
    arrayDepths[position] |= 1 << min(depth, 63)
  }

  mutating func clear() {
    bytes.removeAll(keepingCapacity: true)
    ends.removeAll(keepingCapacity: true)
    kinds.removeAll(keepingCapacity: true)
    if !known.isEmpty { known = [] }
    if hasArrays { arrayDepths.removeAll(keepingCapacity: true) }
  }

  @inline(__always)
  mutating func append(_ key: [UInt8], kinds: UInt8) {
    bytes.append(contentsOf: key)
    ends.append(bytes.count)
    self.kinds.append(kinds)
  }

  /// Adds a key unless the list already contains it.
  mutating func append(new key: [UInt8], kinds: UInt8) {
    guard count < 32 else {
      if known.isEmpty {
        var keys: Set<[UInt8]> = []
        forEach { key, _ in keys.insert(Array(key)) }
        known = keys
      }
      if known.insert(key).inserted { append(key, kinds: kinds) }
      return
    }
    var start = 0
    for end in ends {
      if bytes[start..<end].elementsEqual(key) { return }
      start = end
    }
    append(key, kinds: kinds)
  }

  @inline(__always)
  func forEach(_ body: (UnsafeRawBufferPointer, UInt8) -> Void) {
    bytes.withUnsafeBytes { bytes in
      var start = 0
      for index in ends.indices {
        body(UnsafeRawBufferPointer(rebasing: bytes[start..<ends[index]]), kinds[index])
        start = ends[index]
      }
    }
  }

  /// Whether another document has the same keys, from the same types and arrays.
  func isSame(as other: KeyList) -> Bool {
    ends == other.ends && bytes == other.bytes && kinds == other.kinds
      && arrayDepths == other.arrayDepths
  }
}
